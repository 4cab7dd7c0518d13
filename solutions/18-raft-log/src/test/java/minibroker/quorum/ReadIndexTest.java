package minibroker.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import minibroker.quorum.QuorumWorld.Node;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A node that waits until its image is current")
class ReadIndexTest {
    private final List<List<Long>> seen = new ArrayList<>();
    private QuorumWorld world;

    @ParameterizedTest(name = "with {0} nodes")
    @ValueSource(ints = {2, 3, 5})
    @DisplayName("has each change that another node has just confirmed, and writes nothing")
    void seesConfirmedChanges(int size) {
        var leader = start(size);
        var startOffset = leader.journal.status().logEnd().offset();
        for (int i = 0; i < 20; i++) {
            commit(world.node(1 + i % size), i);

            assertThat(current(world.node(1 + i / 2 % size))).hasSize(i + 1);
        }
        assertThat(leader.journal.status().logEnd().offset()).isEqualTo(startOffset + 20);
    }

    @Test
    @DisplayName("doesn't trust itself as the leader, because it may have been replaced")
    void replacedLeader() {
        var old = start(3);
        commit(replace(old, others(old)), 1);

        assertWaitsUntilHealed(old, old);
    }

    @Test
    @DisplayName("doesn't trust a replaced leader that only a minority follows")
    void followerOfReplacedLeader() {
        var old = start(5);
        var follower = others(old).get(0);
        var majority = others(old).subList(1, 4);
        majority.forEach(node -> world.simulation.network().cut(node.machine, follower.machine));
        commit(replace(old, majority), 1);

        assertWaitsUntilHealed(follower, old);
    }

    @Test
    @DisplayName("doesn't count a node that has lost its disk, and with it the epoch of the successor")
    void lostDisk() {
        var old = start(3);
        var successor = replace(old, others(old));
        commit(successor, 1);
        var forgetful = others(old).stream().filter(node -> node != successor).findFirst().orElseThrow();
        world.simulation.network().cut(successor.machine, forgetful.machine);
        forgetful.loseDisk();
        world.simulation.network().heal(forgetful.machine, old.machine);
        forgetful.boot();

        assertWaitsUntilHealed(old, old);
    }

    @Test
    @DisplayName("needs only a majority, and asks the next leader if this one is killed")
    void killedLeader() {
        var leader = start(3);
        commit(leader, 1);
        leader.machine.kill();

        assertThat(others(leader)).allSatisfy(node -> assertThat(current(node)).containsExactly(1L));
    }

    private Node start(int size) {
        world = new QuorumWorld(new Simulation(1), size, 1 << 20);
        world.bootAll();
        world.simulation.runFor(2_000);
        return world.leader();
    }

    private List<Node> others(Node node) {
        return world.nodes.stream().filter(other -> other != node).toList();
    }

    /** Returns the leader that these nodes elect, so quickly that the old one hasn't resigned yet. */
    private Node replace(Node old, List<Node> voters) {
        voters.forEach(node -> world.simulation.network().refuse(node.machine, old.machine));
        assertThat(world.simulation.runUntil(() -> voters.stream().anyMatch(Node::isLeader), 1_500)).isTrue();
        voters.forEach(node -> world.simulation.network().cut(node.machine, old.machine));
        return voters.stream().filter(Node::isLeader).findFirst().orElseThrow();
    }

    private void commit(Node node, long number) {
        node.add(number);
        assertThat(world.simulation.runUntil(() -> world.results.containsKey(number), 1_000)).isTrue();
    }

    private void assertWaitsUntilHealed(Node reader, Node oldLeader) {
        assertThat(oldLeader.isLeader()).as("the old leader hasn't noticed yet").isTrue();
        ask(reader);
        world.simulation.runFor(5_000);
        assertThat(seen).isEmpty();

        world.nodes.forEach(node -> world.simulation.network().rejoin(node.machine));
        assertThat(answer()).containsExactly(1L);
    }

    private List<Long> current(Node node) {
        ask(node);
        return answer();
    }

    private void ask(Node node) {
        node.machine.loop().submit(() -> node.journal.whenCurrent(() -> seen.add(node.numbers())));
    }

    private List<Long> answer() {
        assertThat(world.simulation.runUntil(() -> !seen.isEmpty(), 20_000)).as("the wait ends").isTrue();
        return seen.remove(0);
    }
}
