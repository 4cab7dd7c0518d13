package ministreams.eos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import brokerfromscratch.testkit.streams.ApplicationProcess;
import brokerfromscratch.testkit.streams.BrokerTopics;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import ministreams.Connection;
import ministreams.eos.FaultyConnection.Point;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@PublicProtocol
@ClusterTest(settings = "group.initial.rebalance.delay.ms=0")
@Tag("by-name")
@EnabledIfSystemProperty(named = "kills", matches = "\\d+")
@DisplayName("The totals of lab 25")
class KilledInstancesCheck {
    @Test
    @Timeout(3_600)
    @DisplayName("stay exact when an instance continues after its replacement, and when two instances are killed at random")
    void stayExact(Cluster cluster, Clients clients) throws Exception {
        var broker = cluster.bootstrapServers();
        try (var meters = new Meters(cluster, clients, 4)) {
            for (var point : List.of(Point.AFTER_CHANGELOG, Point.AFTER_OFFSETS)) {
                continueAsZombie(broker, meters, point, "a");
                continueAsZombie(broker, meters, point, "b");
            }
            killAtRandom(broker, meters);
            meters.processAll(() -> EnergyTotals.engine(new Connection(broker, "c")));
            System.out.println(meters.expectExactTotals().lines().size() + " readings, "
                + meters.topics.uncommittedTexts(EnergyTotals.OUTPUT).lines().size() + " results with the aborted ones");
        }
    }

    /** Instance a pauses at a point until its successor has processed everything. */
    private static void continueAsZombie(String broker, Meters meters, Point point, String successor) {
        meters.send(30);
        Runnable pause = () -> meters.processAll(() -> EnergyTotals.engine(new Connection(broker, successor)));
        var connection = new FaultyConnection(point, pause, broker, "a", "max.poll.interval.ms=8000");
        try (var zombie = EnergyTotals.engine(connection)) {
            assertThatThrownBy(() -> {
                while (!connection.hasHappened()) {
                    zombie.turn();
                }
            }).isInstanceOf(KafkaException.class);
        }
        assertThat(connection.hasHappened()).isTrue();
        meters.expectExactTotals();
    }

    private static void killAtRandom(String broker, Meters meters) {
        var seed = Long.getLong("seed", 1);
        System.out.println("seed " + seed);
        var random = new Random(seed);
        var running = new HashMap<String, ApplicationProcess>();
        try {
            for (int kill = 0; kill < Integer.getInteger("kills"); kill++) {
                List.of("a", "b").forEach(name -> running.computeIfAbsent(name,
                    any -> ApplicationProcess.start(EnergyTotals.class, broker, name, "max.poll.records=10")));
                var target = written(meters) + 1 + random.nextInt(200);
                meters.send(200);
                BrokerTopics.await("more results", () -> written(meters) >= target);
                running.remove(random.nextBoolean() ? "a" : "b").kill();
            }
        } finally {
            running.values().forEach(ApplicationProcess::kill);
        }
    }

    private static long written(Meters meters) {
        return meters.topics.ends(EnergyTotals.OUTPUT).values().stream().mapToLong(end -> end).sum();
    }
}
