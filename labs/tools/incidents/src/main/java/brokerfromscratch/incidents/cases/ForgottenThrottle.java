package brokerfromscratch.incidents.cases;

import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.incidents.verdict.Finding;
import brokerfromscratch.incidents.verdict.Stored;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;

/** A throttle is left from an old move. It has no effect until a broker restarts, and then that one never catches up. */
final class ForgottenThrottle implements Incident {
    private static final List<String> SIDES = List.of("leader", "follower");
    private static final String RATE = ".replication.throttled.rate";
    private static final String REPLICAS = ".replication.throttled.replicas";
    private static final int BYTES_PER_SECOND = 100;         // each single partition grows faster

    @Override
    public void stage(Scene scene) throws Exception {
        scene.startBrokers();
        scene.createTopic();
        setRates(scene, BYTES_PER_SECOND);
        setReplicas(scene, "*");
        scene.runNormally();
        var patched = scene.broker(scene.names().broker());
        patched.stop();
        var stored = scene.fleet().acknowledged().cardinality();
        scene.await("the broker has missed some readings", () -> scene.fleet().acknowledged().cardinality() > stored + 150);
        patched.settings().add("# recommended for the new kernel").set("replica.fetch.max.bytes", 524_288);
        patched.start();
    }

    @Override
    public List<Finding> findings(Scene scene) throws InterruptedException, ExecutionException {
        return List.of(Finding.of(scene.partitions().stream().allMatch(info -> info.isr().size() == info.replicas().size()),
            "All replicas are in sync.", "Some replicas are not in sync, so the next broker cannot be patched."));
    }

    /** A throttle needs both a rate and a list, so removing one of them ends the problem. */
    @Override
    public List<String> costs(Scene scene, List<Stored> readings) throws InterruptedException, ExecutionException {
        var brokers = scene.admin().describeConfigs(runningBrokers(scene)).all().get().values();
        var isHalfLeft = false;
        for (var side : SIDES) {
            var hasRate = brokers.stream().map(config -> config.get(side + RATE))
                .anyMatch(rate -> rate != null && rate.source().name().startsWith("DYNAMIC"));
            var hasList = !scene.topicSetting(side + REPLICAS).isEmpty();
            isHalfLeft |= hasRate || hasList;
            if (hasRate && hasList) {
                return List.of("Replication is still limited, so this can happen again when the traffic has grown.");
            }
        }
        return isHalfLeft ? List.of("Half of the throttle is left, and applies again if somebody sets the other half.")
            : List.of();
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("remove the throttle", scene -> {
                setReplicas(scene, null);
                setRates(scene, null);
            }),
            new Repair("remove only its lists", "Half of the throttle", scene -> setReplicas(scene, null)),
            new Repair("raise the throttle", "still limited", scene -> setRates(scene, 1_000_000)),
            new Repair("do without that broker", "has fallen from 3 to 2",
                scene -> Repair.moveAllReplicas(scene, List.of(scene.names().brokerAfter(1), scene.names().brokerAfter(2)))));
    }

    private static void setReplicas(Scene scene, String replicas) throws InterruptedException, ExecutionException {
        for (var side : SIDES) {
            Repair.setOnTopic(scene, side + REPLICAS, replicas);
        }
    }

    private static void setRates(Scene scene, Integer bytesPerSecond) throws InterruptedException, ExecutionException {
        for (var broker : runningBrokers(scene)) {
            for (var side : SIDES) {
                Repair.set(scene, broker, side + RATE, bytesPerSecond);
            }
        }
    }

    private static List<ConfigResource> runningBrokers(Scene scene) {
        return IntStream.rangeClosed(1, scene.brokers().size()).filter(id -> scene.broker(id).isRunning())
            .mapToObj(id -> new ConfigResource(ConfigResource.Type.BROKER, "" + id)).toList();
    }
}
