package brokerfromscratch.incidents.cases;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.incidents.scene.Scene;
import java.time.Duration;
import java.util.List;

/** A topic has two replicas and needs both, and a broker does not start because of a wrong setting. */
final class TooFewInSync implements Incident {
    @Override
    public void stage(Scene scene) throws Exception {
        scene.startBrokers();
        scene.createTopic(List.of(List.of(1, 2), List.of(2, 3), List.of(3, 1)));
        scene.runNormally();
        var broker = scene.broker(scene.names().broker());
        broker.settings().add("# keep the readings for a week").set("log.retention.ms", "7d");
        try {
            broker.restart();
        } catch (BrokerFailure expected) {
            scene.fleet().addPast(600, Duration.ofMinutes(20), Duration.ZERO);
        }
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("correct the setting, and start the broker", scene -> {
                var broker = scene.broker(scene.names().broker());
                broker.settings().set("log.retention.ms", Duration.ofDays(7).toMillis());
                broker.start();
            }),
            new Repair("require only one replica", "one disk only", scene -> Repair.setOnTopic(scene, "min.insync.replicas", 1)),
            new Repair("move the replicas to the other brokers", "does not run",
                scene -> Repair.moveAllReplicas(scene, List.of(scene.names().brokerAfter(1), scene.names().brokerAfter(2)))));
    }
}
