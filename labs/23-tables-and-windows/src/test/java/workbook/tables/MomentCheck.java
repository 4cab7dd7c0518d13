package workbook.tables;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.shell.ReadingCommands.at;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import brokerfromscratch.testkit.check.Moment;
import brokerfromscratch.testkit.streams.BrokerTopics;
import brokerfromscratch.testkit.streams.StreamDriver;
import brokerfromscratch.testkit.streams.WatchedStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Moment
@PublicProtocol
@ClusterTest(settings = {"group.initial.rebalance.delay.ms=0", "log.retention.ms=-1"})
@DisplayName("The moment: Your program, on a broker")
class MomentCheck {
    private static final String WARM_HOUR = "c-2 2026-01-01T10:00:00Z";
    private static final List<String> OUTPUTS =
        List.of(ReadingsApplication.AVERAGES, ReadingsApplication.REPORTS, ReadingsApplication.ALARMS);

    private final List<ProducerRecord<String, String>> input = new ArrayList<>();
    private final Map<String, List<String>> ofDriver = new HashMap<>();

    @BeforeEach
    void sendInput(Clients clients) throws Exception {
        clients.createTopic(ReadingsApplication.CONTAINERS, 1, Map.of("cleanup.policy", "compact"));
        clients.createTopic(ReadingsApplication.READINGS, 1);
        for (var topic : OUTPUTS) {
            clients.createTopic(topic, 1);
            ofDriver.put(topic, new ArrayList<>());
        }
        for (var key : List.of("c-1", "c-2")) {
            input.add(new ProducerRecord<>(ReadingsApplication.CONTAINERS, null, at("09:00").toEpochMilli(), key, "fish -15.0"));
        }
        Voyage.READINGS.forEach(reading -> input.add(Voyage.record(reading)));
        var producer = clients.producer();
        input.forEach(producer::send);
        producer.flush();
    }

    @Test
    @DisplayName("the same readings are processed again with a longer grace period, and the warm hour is found")
    void reprocesses(Cluster cluster) throws Exception {
        try (var topics = new BrokerTopics(cluster.bootstrapServers())) {
            System.out.println(Voyage.READINGS.size() + " readings are in the topic. The ones from c-2 came two hours late.");
            expect("the first report of " + WARM_HOUR, run(cluster, topics, "fleet-v1", Duration.ofMinutes(10)))
                .toBe("incomplete", "Two of its three readings came after the grace period of 10 minutes.");
            expect("the second report of " + WARM_HOUR, run(cluster, topics, "fleet-v2", Duration.ofHours(3)))
                .toBe("-10.0", "With a grace period of 3 hours, all its readings count: -18, -9 and -3.");
            System.out.println("The warm hour of c-2 is found. But each alarm was written a second time.");
            System.out.println("Kafka's test driver writes the same records as the program on the broker.");
        }
    }

    /** Runs one version until it has processed everything, and returns its report of the warm hour. */
    private String run(Cluster cluster, BrokerTopics topics, String id, Duration grace) throws Exception {
        System.out.println(id + " reads them from the beginning, with a grace period of " + grace.toMinutes() + " minutes:");
        try (var program = WatchedStreams.start(ReadingsApplication.create(cluster.bootstrapServers(), id, grace))) {
            program.await("the commit of all readings", () -> topics.isCommitted(id, ReadingsApplication.READINGS));
        }
        try (var driver = new StreamDriver(id, ReadingsApplication.topology(grace))) {
            input.forEach(record -> Voyage.send(driver, record));
            for (var topic : OUTPUTS) {
                var lines = driver.texts(topic).lines();
                ofDriver.get(topic).addAll(lines);
                topics.texts(topic).toBe(ofDriver.get(topic), "Kafka's test driver has written these for the same input.");
                if (!topic.equals(ReadingsApplication.AVERAGES)) {
                    lines.forEach(line -> System.out.printf("  %-15s %s%n", topic, line));
                }
            }
        }
        return topics.texts(ReadingsApplication.REPORTS).newest().get(WARM_HOUR);
    }
}
