package brokerfromscratch.checks.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import minibroker.log.AppendOrigin;
import minibroker.log.LogReader;
import minibroker.produce.Partitions.Hosted;
import minibroker.record.BatchBuilder;
import minibroker.record.TransactionMarker;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Tombstones and markers of a compacted partition on three brokers")
@Tag("long")
class MissedTombstonesCheck {
    private static final int PATIENCE_MS = 60_000;
    private static final int PRODUCER = 7;
    private static final String TOMBSTONE = "deleted=null";
    private static final String MARKER = "marker";

    private final Simulation simulation = new Simulation(1);
    private final List<ClusterNode> nodes = IntStream.rangeClosed(1, 3)
            .mapToObj(id -> new ClusterNode(id, simulation.addNode("broker-" + id))).toList();
    private final SimNode admin = simulation.addNode("admin");

    @BeforeEach
    void givenAValueAndAnOpenTransaction() {
        nodes.forEach(node -> node.set("log.cleaner.backoff.ms", "200"));
        admin.boot(machine -> { });
        nodes.forEach(ClusterNode::bootIfDown);
        await(() -> nodes.stream().allMatch(ClusterNode::isReady));
        var request = SimulatedCluster.topic(SimulatedCluster.PARTITION.topic(), 1);
        for (var setting : List.of("cleanup.policy=compact", "delete.retention.ms=500", "min.cleanable.dirty.ratio=0.01")) {
            request.topics().iterator().next().configs()
                    .add(new CreatableTopicConfig().setName(setting.split("=")[0]).setValue(setting.split("=")[1]));
        }
        send(ApiKeys.CREATE_TOPICS, 7, request);
        await(() -> nodes.stream().allMatch(node -> replica(node).isPresent()));
        append(batch().append(0, "deleted".getBytes(UTF_8), "x".getBytes(UTF_8)).build());
        append(batch().producer(PRODUCER, (short) 0, 0).transactional()
                .append(0, "aborted".getBytes(UTF_8), new byte[0]).build());
    }

    @Test
    @DisplayName("wait for a follower that is away, and go when it has used them")
    void followerAway() {
        var away = follower();
        away.machine.kill();
        deleteAndAbort();
        fill();
        assertThat(contents(leader())).containsExactly(TOMBSTONE, MARKER, MARKER);

        away.bootIfDown();
        assertAllForget();
    }

    @Test
    @DisplayName("wait for an old leader, also if the other brokers are restarted meanwhile")
    void oldLeaderAway() {
        var away = leader();
        away.machine.kill();
        deleteAndAbort();
        fill();
        leader().machine.kill();
        nodes.stream().filter(node -> node != away).forEach(ClusterNode::bootIfDown);
        fill();

        away.bootIfDown();
        assertAllForget();
    }

    @Test
    @DisplayName("wait for a replica that is in sync but not compacted, because a new replica could copy its old values")
    void notCompacted() {
        var late = follower();
        restart(late, "false");
        deleteAndAbort();
        fill();
        assertThat(nodes).allSatisfy(node -> assertThat(contents(node)).contains(TOMBSTONE));

        restart(late, "true");
        assertAllForget();
    }

    @Test
    @DisplayName("no longer wait for a replica that was moved away")
    void movedAway() {
        follower().machine.kill();
        deleteAndAbort();
        fill();

        var running = nodes.stream().filter(ClusterNode::isReady).map(node -> node.id).toList();
        send(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, 1, MoveRequests.move(SimulatedCluster.PARTITION, running));
        fill();
        assertThat(contents(leader())).containsExactly(MARKER);
    }

    /** Only the producer's last marker stays. */
    private void assertAllForget() {
        await(() -> nodes.stream().allMatch(ClusterNode::isReady));
        fill();
        fill();
        assertThat(nodes).allSatisfy(node -> assertThat(contents(node)).as("%s", node).containsExactly(MARKER));
    }

    private void restart(ClusterNode node, String compacts) {
        node.machine.kill();
        node.set("log.cleaner.enable", compacts);
        node.bootIfDown();
        await(node::isReady);
    }

    /** The last batch of a producer is always kept, so another marker follows. */
    private void deleteAndAbort() {
        append(batch().append(0, "deleted".getBytes(UTF_8), null).build());
        append(new TransactionMarker(false, 0).toBatch(PRODUCER, (short) 0, 0));
        append(new TransactionMarker(false, 0).toBatch(PRODUCER, (short) 1, 0));
    }

    /** Closes segments for many times {@code delete.retention.ms}. */
    private void fill() {
        for (int i = 0; i < 25; i++) {
            append(batch().append(0, "filler".getBytes(UTF_8), new byte[2_000]).build());
        }
    }

    private static BatchBuilder batch() {
        return BatchBuilder.startingAt(0);
    }

    private void append(ByteBuffer batch) {
        var leader = leader();
        var hosted = replica(leader).orElseThrow();
        leader.machine.loop().submit(() -> {
            try {
                hosted.log().append(batch, AppendOrigin.COORDINATOR, hosted.leaderEpoch(), leader.machine.env().clock().wallMs());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        simulation.runFor(400);
    }

    /** Returns the records of a replica, without the fillers. */
    private static List<String> contents(ClusterNode node) {
        var found = new ArrayList<String>();
        var log = replica(node).orElseThrow().log();
        var reader = new LogReader(log, 0, log.offsets().logEndOffset());
        try {
            for (var more = true; more; ) {
                more = reader.read(10_000, (header, records) -> records.forEach(record -> found.add(header.isControl() ? MARKER
                        : UTF_8.decode(record.key()) + "=" + (record.value() == null ? null : "value"))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        found.removeIf("filler=value"::equals);
        return found;
    }

    private ClusterNode leader() {
        await(() -> nodes.stream().anyMatch(MissedTombstonesCheck::leads));
        return nodes.stream().filter(MissedTombstonesCheck::leads).findFirst().orElseThrow();
    }

    private ClusterNode follower() {
        return nodes.get(leader().id % nodes.size());
    }

    private static boolean leads(ClusterNode node) {
        return replica(node).filter(Hosted::leading).isPresent();
    }

    private static Optional<Hosted> replica(ClusterNode node) {
        return node.isReady() ? node.broker().partitions().all().stream().findFirst() : Optional.empty();
    }

    private void send(ApiKeys api, int version, ApiMessage request) {
        var address = nodes.stream().filter(ClusterNode::isReady).findFirst().orElseThrow().address();
        var responses = new ArrayList<Object>();
        admin.loop().submit(() -> new SimClient(admin.env(), admin.loop(), address).askUntil(api, (short) version, request,
                response -> response, response -> response.errorCounts().keySet().equals(Set.of(Errors.NONE)), responses::add));
        await(() -> !responses.isEmpty());
    }

    private void await(BooleanSupplier condition) {
        assertThat(simulation.runUntil(condition, PATIENCE_MS)).isTrue();
    }
}
