/**
 * Brokers in separate processes: {@link brokerfromscratch.brokers.Broker} starts, stops and kills one, {@link
 * brokerfromscratch.brokers.BrokerCluster} starts three that replicate everything, and {@link
 * brokerfromscratch.brokers.TwoSites} two clusters with MirrorMaker between them. The lab command and the tests use them in the
 * same way.
 */
package brokerfromscratch.brokers;
