package brokerfromscratch.incidents.verdict;

import brokerfromscratch.incidents.scene.Lag;
import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.incidents.scene.Subscriber;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/** Counts what a repair has lost, and names the guarantees that it has given up. */
final class RepairCosts {
    private final Scene scene;
    private final BitSet acknowledged;
    private final List<Stored> stored;
    private final List<String> costs = new ArrayList<>();

    private RepairCosts(Scene scene, List<TopicPartition> leaderless) {
        this.scene = scene;
        this.acknowledged = scene.fleet().acknowledged();       // first, so that all of them are written before we read
        this.acknowledged.andNot(scene.fleet().acknowledgedBy(leaderless));
        this.stored = Stored.all(scene.clientSettings());
    }

    /** @param leaderless their readings cannot be read now, but they may be on a disk, so they do not count as lost */
    static List<String> of(Scene scene, Verdict.Rules rules, List<TopicPartition> leaderless)
            throws InterruptedException, ExecutionException {
        var count = new RepairCosts(scene, leaderless);
        count.lostReadings(rules.readingsExpire());
        for (var subscriber : scene.subscribers()) {
            count.missedBy(subscriber);
        }
        count.weakerGuarantees();
        count.costs.addAll(rules.costs(scene, count.stored));
        return count.costs;
    }

    private void lostReadings(boolean readingsExpire) {
        var gone = (BitSet) acknowledged.clone();
        stored.forEach(reading -> gone.clear(reading.id()));
        addIf(!gone.isEmpty() && !readingsExpire,
            "The cluster has lost %,d of the %,d readings that it had acknowledged. The ships have no copy."
                .formatted(gone.cardinality(), scene.fleet().acknowledged().cardinality()));
        addIf(scene.fleet().dropped() > 0, "The gateway has dropped " + readings(scene.fleet().dropped()) + ".");
    }

    /** A reading is missed if it was not handled, and is not ahead of the group either. */
    private void missedBy(Subscriber subscriber) throws InterruptedException, ExecutionException {
        var lag = Lag.of(scene.admin(), subscriber);            // first, because a reading is handled before it is committed
        var missed = (BitSet) acknowledged.clone();
        missed.andNot(subscriber.handled());
        stored.stream().filter(reading -> reading.topic().equals(subscriber.topic()))
            .filter(reading -> reading.offset() >= lag.at(reading.partition()).committed())
            .forEach(reading -> missed.clear(reading.id()));
        addIf(!missed.isEmpty(),
            "The application " + subscriber.name() + " will never see " + readings(missed.cardinality()) + ".");
    }

    private void weakerGuarantees() throws InterruptedException, ExecutionException {
        var acks = scene.gateway().setting("acks");
        addIf(acks.equals("0") || acks.equals("1"), "With acks=" + acks + ", the failure of one broker can lose readings.");
        var replicas = scene.partitions().stream().mapToInt(partition -> partition.replicas().size()).min().orElseThrow();
        addIf(replicas < scene.replicationFactor(),
            "The topic's replication factor has fallen from %d to %d.".formatted(scene.replicationFactor(), replicas));
        addIf(scene.minInSyncReplicas() == 1 && scene.replicationFactor() > 1,
            "With min.insync.replicas=1, an acknowledged reading may be on one disk only.");
    }

    private void addIf(boolean applies, String cost) {
        if (applies) {
            costs.add(cost);
        }
    }

    private static String readings(int count) {
        return count == 1 ? "1 reading" : "%,d readings".formatted(count);
    }
}
