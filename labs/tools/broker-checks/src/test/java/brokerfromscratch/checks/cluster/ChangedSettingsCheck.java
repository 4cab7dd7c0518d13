package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minibroker.simulator.Simulation;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Without another request, in virtual time,")
class ChangedSettingsCheck {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedCluster cluster = new SimulatedCluster(simulation, new SplittableRandom(1), 1, node -> {
        node.set("group.share.delivery.count.limit", "2");
        node.set("group.share.min.record.lock.duration.ms", "1000");
        node.set("group.share.record.lock.duration.ms", "1000");
    });
    private final SimulatedQueue queue = new SimulatedQueue(cluster, 1);

    @Test
    @DisplayName("a lowered min.insync.replicas commits the records that have waited for a second replica")
    void minInSyncReplicas() {
        set(ConfigResource.Type.TOPIC, SimulatedQueue.TOPIC, "min.insync.replicas", "2");
        queue.follower(0).machine.kill();
        queue.await("one replica is in sync", () -> queue.partition(0).orElseThrow().isr().size() == 1);
        queue.ask(queue.produce(0, 3).setAcks((short) 1));
        simulation.runFor(1_000);
        assertThat(highWatermark()).isZero();

        set(ConfigResource.Type.TOPIC, SimulatedQueue.TOPIC, "min.insync.replicas", "1");
        simulation.runFor(1_000);                                   // the eligible replicas are removed in a second step

        assertThat(highWatermark()).isEqualTo(3);
    }

    @Test
    @DisplayName("a raised share.delivery.count.limit saves a record whose last lock expires")
    void deliveryLimit() {
        queue.join();
        queue.write(0, 1);
        assertThat(fetch("first")).containsExactly("0x1");
        assertThat(fetch("second")).containsExactly("0x2");

        set(ConfigResource.Type.GROUP, SimulatedQueue.GROUP, "share.delivery.count.limit", "3");
        simulation.runFor(1_000);

        assertThat(fetch("third")).containsExactly("0x3");
    }

    private void set(ConfigResource.Type type, String resource, String name, String value) {
        Collection<AlterConfigOp> change = List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET));
        queue.ask(new IncrementalAlterConfigsRequest.Builder(Map.of(new ConfigResource(type, resource), change), false)
                .build().data());
        simulation.runFor(500);
    }

    private long highWatermark() {
        var broker = queue.leader(0).broker();
        return broker.image().partition(SimulatedQueue.TOPIC, 0).flatMap(broker.partitions()::find).orElseThrow()
                .log().offsets().highWatermark();
    }

    /** Returns what a new member gets. It never acknowledges anything. */
    private List<String> fetch(String member) {
        var request = queue.requests(0).fetch(member, 0, 1, List.of()).setMaxWaitMs(3_000);
        return ShareRequests.acquired(queue.askOnce(queue.leader(0), request));
    }
}
