package brokerfromscratch.playground.groups;

import static brokerfromscratch.playground.game.Finding.missed;
import static brokerfromscratch.playground.game.Finding.reached;

import brokerfromscratch.playground.game.Finding;
import brokerfromscratch.playground.game.Goal;

/** The goal that a record is processed before an older one with the same key. */
final class OrderGoal implements Goal<GroupScene> {
    @Override
    public Finding check(GroupScene scene) {
        for (var older : scene.records()) {
            var newer = scene.overtaker(older);
            if (newer.isPresent()) {
                return reached(newer.get() + " was processed before " + older + ".", whyOvertaken(older, newer.get()));
            }
        }
        return scene.running().isEmpty() ? NearMisses.NOBODY_RUNS : whyInOrder(scene);
    }

    private static String whyOvertaken(Reading older, Reading newer) {
        if (newer.partition() == older.partition()) {
            return "Two consumers worked on partition " + older.partition() + " at the same time.";
        }
        return "Adding a partition had moved their key from partition " + older.partition() + " to " + newer.partition()
            + ", and Kafka keeps the order only within a partition. So choose the number of partitions early.";
    }

    private static Finding whyInOrder(GroupScene scene) {
        var processed = scene.processed();
        for (var newer : processed) {
            var elsewhere = processed.stream().filter(each -> each.precedes(newer) && each.partition() != newer.partition())
                .toList();
            if (!elsewhere.isEmpty()) {
                var older = elsewhere.get(elsewhere.size() - 1);
                return missed("Close: " + older + " and " + newer + " are in different partitions, but " + older
                    + " was done first.").withRule("Start again, and keep more records waiting in the old partition.");
            }
        }
        if (processed.size() < 2) {
            return Finding.NOTHING;
        }
        return missed("For each key, all processed records were in one partition, which is read in order.")
            .withRule(advice(scene));
    }

    private static String advice(GroupScene scene) {
        if (scene.partitions() == scene.setup().partitions()) {
            return "Only different keys can overtake each other.";
        }
        if (scene.setup().hasFixedPartitioner()) {
            return "This partitioner has a price: the new partition stays empty.";
        }
        return "You need a key that has moved, with records from before and after that.";
    }
}
