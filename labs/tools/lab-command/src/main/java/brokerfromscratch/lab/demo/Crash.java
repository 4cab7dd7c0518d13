package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;

/** Decides which broker of a cluster the demo kills, and what else happens to it. By default, nothing else does. */
interface Crash {
    Crash PLAIN = new Crash() { };

    /** Returns where the producer of the lines connects. */
    default String addressesForProducer(BrokerCluster cluster) {
        return cluster.bootstrapServers();
    }

    /** Returns when the second half of the lines may be sent. */
    default void beforeSecondHalf() throws InterruptedException {}

    /** Kills the leader of the first partition, and returns its id. */
    default int kill(BrokerCluster cluster, Admin admin, TopicDescription topic) throws InterruptedException, ExecutionException {
        var leader = topic.partitions().get(0).leader().id();
        cluster.broker(leader).kill();
        return leader;
    }

    default void beforeRestart(Broker broker) throws IOException {}

    default void afterRestart(BrokerCluster cluster) throws InterruptedException {}
}
