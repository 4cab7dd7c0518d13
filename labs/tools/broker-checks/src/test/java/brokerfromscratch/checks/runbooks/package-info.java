/** Follows {@code book/runbooks.adoc} on Apache Kafka. Begin at {@code RunbooksCheck}. */
package brokerfromscratch.checks.runbooks;
