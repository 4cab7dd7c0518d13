package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.NONE;

import brokerfromscratch.playground.replication.ClusterScene.Leadership;
import brokerfromscratch.playground.replication.ClusterScene.Network;
import brokerfromscratch.playground.replication.ClusterScene.Node;
import brokerfromscratch.playground.replication.ClusterScene.Overlay;
import brokerfromscratch.playground.replication.ClusterScene.Reads;
import brokerfromscratch.playground.replication.ClusterScene.Writes;
import java.util.List;
import java.util.TreeMap;
import minibroker.metadata.EligibleReplicas;
import minibroker.metadata.MetadataImage;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Combines what the three brokers know into one scene. They may disagree, so it keeps the newest committed state that any of
 * them has ever had. It must look after each event of the simulation.
 */
final class SceneBuilder {
    private final List<Machine> machines;
    private final ClusterSetup setup;
    private final LossDetector lossDetector;
    private final TopicIdPartition partition;
    private final MetadataImage[] images = new MetadataImage[3];
    private final boolean[] actsAsController = new boolean[3];
    private final boolean[] isFenced = new boolean[3];
    private Leadership leadership;
    private int partitionEpoch = -1;
    private int controller = NONE;
    private List<String> lost = List.of();

    SceneBuilder(List<Machine> machines, ClusterSetup setup, LossDetector lossDetector) {
        this.machines = machines;
        this.setup = setup;
        this.lossDetector = lossDetector;
        this.partition = machines.get(0).image().partition(Readings.PARTITION.topic(), 0).orElseThrow();
    }

    ClusterScene scene(Writes writes, Reads reads, Network network) {
        machines.forEach(this::findController);
        machines.forEach(this::readMetadata);
        var nodes = machines.stream().map(machine -> machine.look(partition, isFenced[machine.id - 1])).toList();
        nodes.stream().filter(node -> node.leadsEpoch() == leadership.epoch()).forEach(leader -> findLost(leader, writes, reads));
        return new ClusterScene(setup, nodes, leadership, controller, writes, reads, network, lost, Overlay.NONE);
    }

    /** The controller is the broker that has last become one, for as long as it acts as one. */
    private void findController(Machine machine) {
        var acts = machine.actsAsController();
        if (acts && !actsAsController[machine.id - 1]) {
            controller = machine.id;
            images[machine.id - 1] = null;
        } else if (!acts && controller == machine.id) {
            controller = NONE;
        }
        actsAsController[machine.id - 1] = acts;
    }

    private void readMetadata(Machine machine) {
        var image = machine.image();
        if (image == images[machine.id - 1]) {
            return;
        }
        images[machine.id - 1] = image;
        var state = image.partition(partition).orElse(null);
        if (state != null && (state.partitionEpoch() > partitionEpoch || machine.id == controller)) {
            partitionEpoch = state.partitionEpoch();
            var candidates = EligibleReplicas.in(image).of(state).candidates();
            leadership = new Leadership(state.leader(), state.leaderEpoch(), state.isr().stream().sorted().toList(),
                candidates.eligible(), candidates.lastKnown());
        }
        if (machine.id == controller) {
            BROKERS.forEach(id -> isFenced[id - 1] = !image.isAvailable(id));
        }
    }

    /** A record is lost if a client was told that it is stored, and the current leader does not return it. */
    private void findLost(Node leader, Writes writes, Reads reads) {
        var promised = new TreeMap<String, Integer>();
        reads.seen().forEach(each -> promised.put(each.value(), each.offset()));
        writes.acknowledged().forEach(each -> promised.put(each.value(), each.offset()));
        leader.log().forEach(each -> promised.remove(each.value()));
        lost = lossDetector.confirm(promised, leader.id());
    }
}
