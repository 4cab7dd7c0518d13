package ministreams.eos;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.streams.BrokerTopics;
import brokerfromscratch.testkit.streams.StreamOutput;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import ministreams.Connection;
import ministreams.Engine;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Sends readings to {@link EnergyTotals}, and adds them up without Kafka. */
final class Meters implements AutoCloseable {
    private static final List<String> CUSTOMERS = List.of("fishery", "dairy", "orchard");

    final BrokerTopics topics;
    final Map<String, Long> totals = new TreeMap<>();
    private final Producer<String, String> producer;
    private int sent;

    /** Creates the topics of the program. */
    Meters(Cluster cluster, Clients clients, int partitions) throws Exception {
        clients.createTopic(EnergyTotals.INPUT, partitions);
        new Connection(cluster.bootstrapServers(), "a").createTopics(EnergyTotals.topology());
        topics = new BrokerTopics(cluster.bootstrapServers());
        producer = clients.producer();
    }

    /** Sends readings that all differ, so that a lost one and a repeated one do not give the right total. */
    void send(int count) {
        for (int i = 0; i < count; i++) {
            send(CUSTOMERS.get(sent % CUSTOMERS.size()), 100 + sent);
        }
        producer.flush();
    }

    void send(String customer, long wattHours) {
        producer.send(new ProducerRecord<>(EnergyTotals.INPUT, "c-" + sent++ % 7, customer + " " + wattHours));
        totals.merge(customer, wattHours, Long::sum);
    }

    /** Runs an instance in this thread until it has processed all readings. */
    void processAll(Supplier<Engine> newEngine) {
        producer.flush();
        try (var supervisor = new Supervisor(newEngine)) {
            BrokerTopics.await("the end of the readings", () -> {
                supervisor.turn();
                return topics.areAtEnd(supervisor.engine().positions(), EnergyTotals.INPUT, "energy-0-repartition");
            });
        }
    }

    /** Fails unless the committed totals are right, and each reading has caused one record. Returns these records. */
    StreamOutput expectExactTotals() {
        var output = topics.texts(EnergyTotals.OUTPUT);
        output.toEndWith(totals, "These are the sums of all readings that were sent.");
        expect("committed records in the output", output.lines().size()).toBe(sent, "Each reading changes one total, once.");
        return output;
    }

    @Override
    public void close() {
        topics.close();
    }
}
