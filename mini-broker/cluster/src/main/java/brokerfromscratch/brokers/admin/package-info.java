/** Asks the brokers of a cluster about topics and groups, without an Admin client. */
package brokerfromscratch.brokers.admin;
