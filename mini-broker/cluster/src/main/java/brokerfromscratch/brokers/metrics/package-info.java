/** Reads the metrics of a broker's process through Prometheus' JMX exporter. */
package brokerfromscratch.brokers.metrics;
