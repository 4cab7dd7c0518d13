package minibroker.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.testkit.SimClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.metadata.LocalJournal;
import minibroker.metadata.MetadataChange;
import minibroker.quorum.QuorumWorld.NumberRecord;
import minibroker.runtime.StateChange;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.BeginQuorumEpochRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A quorum of three nodes")
class QuorumTest {
    private final QuorumWorld world = new QuorumWorld(new Simulation(1), 3, 2_000);

    @Test
    @DisplayName("elects a leader within a second, and all nodes catch up")
    void elects() {
        world.bootAll();
        var leader = world.leader();
        assertThat(world.simulation.nowMs()).isLessThan(1_000);
        world.simulation.runFor(1_000);
        assertThat(world.nodes).allMatch(node -> node.caughtUp && node.journal.leaderId() == leader.id);
    }

    @Test
    @DisplayName("ignores a leader that is none of its voters")
    void unknownLeader() {
        world.bootAll();
        var leader = world.leader();
        var news = BeginQuorumEpochRequest.singletonRequest(LocalJournal.PARTITION.topicPartition(), null, 99, 7);

        world.simulation.addNode("stranger").boot(node ->
                new SimClient(node.env(), node.loop(), leader.machine.address(QuorumWorld.PORT))
                        .ask(ApiKeys.BEGIN_QUORUM_EPOCH, (short) 0, news, response -> {}));
        world.simulation.runFor(5_000);

        assertThat(world.nodes).allMatch(node -> node.journal.leaderId() == leader.id && node.journal.epoch() < 99);
    }

    @Test
    @DisplayName("stops a node that fails in a step of the quorum, even if another node's request has caused that step")
    void failedStep() {
        world.bootAll();
        var leader = world.leader();
        world.simulation.runFor(1_000);

        leader.machine.loop().submit(() -> leader.metadata.change(image -> new MetadataChange(List.of(new NumberRecord(1)),
                error -> {
                    throw new IllegalStateException("planted by the test");
                })));

        assertThatThrownBy(() -> world.simulation.runFor(1_000)).hasCauseInstanceOf(StateChange.Incomplete.class);
    }

    @Test
    @DisplayName("commits changes that are made on any node, in the same order everywhere")
    void commitsChangesOfAnyNode() {
        world.bootAll();
        world.leader();
        for (int i = 0; i < 9; i++) {
            world.node(1 + i % 3).add(i);
        }
        assertThat(world.simulation.runUntil(() -> world.results.size() == 9, 10_000)).isTrue();
        assertThat(world.results.values()).containsOnly(Errors.NONE);
        var order = world.leader().numbers();                  // a follower learns of the last commit a moment later
        assertThat(order).hasSize(9);
        world.expect(order);
    }

    @Test
    @DisplayName("lets other nodes make changes although the leader makes one after the other")
    void isFair() {
        world.bootAll();
        var leader = world.leader();
        world.simulation.runFor(1_000);
        LongStream.range(0, 500).forEach(leader::add);
        world.nodes.stream().filter(node -> node != leader).forEach(node -> node.add(1_000 + node.id));
        assertThat(world.simulation.runUntil(() -> world.results.size() == 502, 60_000)).isTrue();
        assertThat(leader.numbers()).as("not only after all changes of the leader").endsWith(499L);
        assertThat(leader.numbers().subList(0, 100)).anyMatch(number -> number > 1_000);
    }

    @Test
    @DisplayName("elects another leader when the leader is killed, and continues with all committed changes")
    void survivesTheLeader() {
        world.bootAll();
        var first = world.leader();
        first.add(1);
        world.expect(List.of(1L));
        first.machine.kill();
        var second = world.leader();
        second.add(2);
        world.expect(List.of(1L, 2L));

        first.boot();
        world.expect(List.of(1L, 2L));
        assertThat(world.leader()).isSameAs(second);
    }

    @Test
    @DisplayName("starts again where the language of the system has digits of its own")
    void otherDigits() {
        var before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("fa-IR-u-nu-arabext"));
        try {
            world.bootAll();
            world.leader().add(1);
            world.expect(List.of(1L));
            world.nodes.forEach(node -> node.machine.kill());
            world.bootAll();
            world.expect(List.of(1L));
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    @DisplayName("elects another leader when the disk of the leader is full")
    void survivesAFullDisk() {
        world.bootAll();
        var first = world.leader();
        var other = world.node(first.id % 3 + 1);
        var disk = first.machine.disk();
        disk.capacityBytes(disk.totalBytes() - disk.usableBytes());
        other.add(1);
        assertThat(world.simulation.runUntil(() -> world.results.containsKey(1L), 10_000)).isTrue();
        assertThat(world.leader()).isNotSameAs(first);
        other.add(2);
        assertThat(world.simulation.runUntil(() -> world.results.containsKey(2L), 10_000)).isTrue();
        assertThat(world.results).containsEntry(2L, Errors.NONE);

        disk.capacityBytes(1L << 40);
        world.expect(other.numbers());
    }

    @Test
    @DisplayName("does not let a node of another cluster take part")
    void rejectsOtherClusters() {
        world.node(1).clusterId = "one";
        world.node(2).clusterId = "one";
        world.node(3).clusterId = "another";
        world.bootAll();
        world.leader().add(1);
        assertThat(world.simulation.runUntil(() -> world.node(1).numbers().equals(List.of(1L)), 10_000)).isTrue();
        world.simulation.runFor(30_000);
        assertThat(world.node(2).numbers()).containsExactly(1L);
        assertThat(world.node(3).numbers()).isEmpty();
        assertThat(world.node(3).caughtUp).isFalse();
    }

    @Test
    @DisplayName("refuses the directory of a broker that has worked alone, because the empty nodes could replace its metadata")
    void refusesASingleBroker() {
        var first = world.node(1);
        var alone = new ArrayList<Errors>();
        first.machine.boot(machine -> alone(machine, alone::add));
        assertThat(world.simulation.runUntil(() -> alone.equals(List.of(Errors.NONE)), 10_000)).isTrue();
        first.machine.kill();

        assertThatThrownBy(first::boot).hasMessageContaining("belongs to a single broker");
    }

    private static void alone(SimNode machine, Consumer<Errors> whenCommitted) {
        try {
            var logs = LogDirectory.open(
                    machine.env(), machine.loop(), LogDirectorySettings.defaults(1), DerivedStateFactory.NONE);
            var journal = LocalJournal.open(logs, QuorumWorld.codec(), machine.env(), machine.loop());
            journal.propose(journal.epoch(), List.of(new NumberRecord(1)), whenCommitted);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @DisplayName("takes snapshots, and a node that was away for long catches up from one")
    void catchesUpFromASnapshot() throws Exception {
        world.bootAll();
        var leader = world.leader();
        var late = world.nodes.stream().filter(node -> node != leader).findFirst().orElseThrow();
        late.machine.kill();
        var numbers = LongStream.range(0, 100).boxed().toList();
        numbers.forEach(leader::add);
        world.expect(numbers);
        assertThat(leader.machine.disk().list("__cluster_metadata-0")).as("the first segment was removed")
                .doesNotContain("00000000000000000000.log");

        late.boot();
        world.expect(numbers);
        assertThat(late.machine.disk().list("__cluster_metadata-0")).anyMatch(name -> name.endsWith(".checkpoint"));
        late.machine.kill();
        late.boot();
        world.expect(numbers);
    }
}
