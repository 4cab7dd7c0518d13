/**
 * Brokers in separate processes: {@link brokerfromscratch.brokers.Broker} starts, stops and kills one, and {@link
 * brokerfromscratch.brokers.BrokerCluster} starts three that replicate everything. The lab command and the tests use them in the
 * same way.
 */
package brokerfromscratch.brokers;
