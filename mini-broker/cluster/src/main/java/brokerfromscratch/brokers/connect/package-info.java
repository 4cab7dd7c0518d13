/** Kafka Connect and MirrorMaker as processes beside a cluster. */
package brokerfromscratch.brokers.connect;
