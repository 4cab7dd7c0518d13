package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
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
    @DisplayName("a broker removes those folders only once, so a backup that is put back afterwards is only renamed")
    void backup() throws IOException {
        var absent = queue.leader(0);
        var idFile = "jobs-0/partition.metadata";
        var id = ByteBuffer.allocate((int) absent.machine.disk().open(idFile).size());
        absent.machine.disk().open(idFile).read(id, 0);
        absent.machine.losePower();
        queue.delete();
        start(absent);
        assertThat(absent.machine.disk().list("")).noneMatch(name -> name.startsWith("jobs"));

        absent.machine.disk().createDirectory("jobs-0");
        absent.machine.disk().open(idFile).append(id.flip());
        absent.machine.kill();
        start(absent);

        assertThat(absent.machine.disk().list("")).filteredOn(name -> name.startsWith("jobs")).singleElement().asString()
                .endsWith("-stray");
    }

    private void start(ClusterNode node) {
        node.bootIfDown();
        queue.await("it runs", node::isReady);
        cluster.simulation.runFor(1_000);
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
