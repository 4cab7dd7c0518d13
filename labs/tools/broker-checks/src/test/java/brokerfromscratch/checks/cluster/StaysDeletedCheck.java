package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What was deleted stays deleted:")
class StaysDeletedCheck {
    private final SimulatedCluster cluster = new SimulatedCluster(new Simulation(1), new SplittableRandom(1), 1,
            node -> node.machine.disk().keepOnlyForced());
    private final SimulatedQueue queue = new SimulatedQueue(cluster, 3);

    @Test
    @DisplayName("a broker that was down removes a topic's folders, whether or not a new topic has their names")
    void topic() throws IOException {
        var absent = queue.leader(0);
        var other = queue.follower(0);
        absent.machine.kill();
        queue.await("it has left", () -> queue.partition(0).orElseThrow().isr().size() == 1);
        queue.delete();
        queue.createOn(other, absent);

        absent.bootIfDown();
        queue.await("it runs", absent::isReady);
        cluster.simulation.runFor(1_000);

        assertThat(absent.machine.disk().list("")).filteredOn(name -> name.startsWith("jobs")).containsExactly("jobs-0");
    }

    @Test
    @DisplayName("after DeleteRecords, a power cut brings no record back to the leader or the follower")
    void records() {
        queue.delete();
        queue.create(1, "flush.messages=1");
        queue.write(0, 10);
        var replicas = List.of(queue.leader(0), queue.follower(0));
        queue.ask(DeletedRecordsCheck.deletion(3_000));

        replicas.forEach(node -> node.machine.losePower());

        for (var node : replicas) {                                 // one at a time, so that each has only its disk
            node.bootIfDown();
            queue.await(node + " runs", node::isReady);
            assertThat(queue.log(node, 0).orElseThrow().offsets().logStartOffset()).as("the start on %s", node).isEqualTo(3);
            node.machine.kill();
        }
    }
}
