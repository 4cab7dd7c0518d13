package brokerfromscratch.incidents.cases;

import brokerfromscratch.brokers.Link;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.incidents.scene.Scene;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;

/** A broker advertises an address at which it cannot be reached. Nobody notices until another one hands it its partitions. */
final class WrongAddress implements Incident {
    private static final String ADVERTISED = "advertised.listeners";
    private static final String OFFSETS = "__consumer_offsets";

    private String rightListeners;

    @Override
    public void stage(Scene scene) throws Exception {
        var hidden = scene.broker(scene.names().brokerAfter(1));
        for (var broker : scene.brokers()) {
            var port = Ports.take(1).get(0);
            var settings = NodeSettings.read(broker.settings().path()).listen(Listener.BROKERS, port, port);
            var listeners = "PLAINTEXT://127.0.0.1:" + settings.port() + ",BROKERS://127.0.0.1:" + port;
            broker.settings().setAll(settings.toMap()).set(ADVERTISED, listeners).set("auto.leader.rebalance.enable", false);
        }
        rightListeners = hidden.settings().read().get(ADVERTISED);
        scene.startBrokers();
        var patchedId = scene.names().broker();
        var throughHidden = List.of(patchedId, scene.names().brokerAfter(1), scene.names().brokerAfter(2));
        var pastHidden = List.of(scene.names().brokerAfter(2), patchedId, scene.names().brokerAfter(1));
        scene.createTopic(List.of(throughHidden, pastHidden));
        scene.startApplications();
        moveCoordinators(scene, pastHidden);
        var nowhere = scene.closeAtEnd(deadEndNear(NodeSettings.read(hidden.settings().path()).port()));
        hidden.settings().set(ADVERTISED, rightListeners.replaceFirst(":\\d+", ":" + nowhere.port()));
        hidden.restart();
        scene.await("all replicas are in sync", () -> scene.partitions().stream().allMatch(info -> info.isr().size() == 3));
        scene.recordCalm(20);
        scene.broker(patchedId).settings().add("# recommended for the new kernel").set("replica.socket.timeout.ms", 9_000);
        scene.broker(patchedId).restart();
    }

    /** Returns a port that closes each connection. For one of the usual ports, it looks like a typing error: 19029 for 19092. */
    private static Link deadEndNear(int port) {
        try {
            return new Link(port % 100 == 92 ? port - 92 + 29 : 0, () -> 0, () -> Link.Tap.NONE);
        } catch (UncheckedIOException inUse) {
            return new Link(0, () -> 0, () -> Link.Tap.NONE);
        }
    }

    /** Keeps the groups away from the hidden broker, so that each seed has the same symptoms. */
    private static void moveCoordinators(Scene scene, List<Integer> replicas) throws InterruptedException, ExecutionException {
        var partitions = IntStream.range(0, 3).mapToObj(index -> new TopicPartition(OFFSETS, index)).collect(Collectors.toSet());
        scene.admin().alterPartitionReassignments(partitions.stream()
            .collect(Collectors.toMap(each -> each, each -> Optional.of(new NewPartitionReassignment(replicas))))).all().get();
        scene.await("the groups have their coordinator", () -> {
            scene.admin().electLeaders(ElectionType.PREFERRED, partitions).partitions().get();
            return scene.admin().describeTopics(List.of(OFFSETS)).allTopicNames().get().get(OFFSETS).partitions().stream()
                .allMatch(info -> info.leader().id() == replicas.get(0));
        });
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("advertise the right address", scene -> {
                var hidden = scene.broker(scene.names().brokerAfter(1));
                hidden.settings().set(ADVERTISED, rightListeners);
                hidden.restart();
            }),
            new Repair("restart the leader, so that it leads nothing", "clients get no answer",
                scene -> scene.broker(scene.names().brokerAfter(1)).restart()));
    }
}
