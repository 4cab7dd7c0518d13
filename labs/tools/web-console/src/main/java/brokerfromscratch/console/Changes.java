package brokerfromscratch.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/** Puts the difference between two moments into words. Partitions with the same change share one sentence. */
final class Changes {
    private Changes() {}

    static List<String> between(Cluster before, Cluster after) {
        if (before.id() != null && !before.id().equals(after.id())) {
            return List.of("Another cluster answers at this address.");
        }
        var sentences = new ArrayList<String>();
        for (var node : after.nodes()) {
            if (before.nodes().stream().anyMatch(old -> old.id() == node.id() && old.answers() != node.answers())) {
                sentences.add("Broker " + node.id() + (node.answers() ? " answers again." : " does not answer."));
            }
        }
        var affected = new LinkedHashMap<String, List<TopicPartition>>();
        var same = after.topics().keySet().stream().filter(topic -> before.topicId(topic).equals(after.topicId(topic)));
        same.filter(topic -> !Topic.isInternal(topic)).forEach(topic -> {
            for (var partition : after.partitions(topic)) {
                var name = new TopicPartition(topic, partition.index());
                before.partition(name).map(old -> between(old, partition)).orElse(List.of())
                    .forEach(change -> affected.computeIfAbsent(change, first -> new ArrayList<>()).add(name));
            }
        });
        affected.forEach((change, names) -> sentences.add(change + " "
            + (names.size() > 3 ? names.size() + " partitions" : Events.listed(names)) + "."));
        return sentences;
    }

    /** Returns true if a sentence of this class, or a mark of the recorder, is about the leader of a partition. */
    static boolean isAboutLeader(String sentence) {
        return sentence.matches("(Broker \\d+|No broker)( now)? leads .*");
    }

    private static List<String> between(Cluster.Partition before, Cluster.Partition after) {
        var changes = new ArrayList<String>();
        if (before.leader() != after.leader()) {
            changes.add(after.leader() == Cluster.NOBODY ? "No broker leads" : "Broker " + after.leader() + " now leads");
        }
        for (var replica : after.replicas()) {
            if (replica.inSync() != before.isInSync(replica.broker())) {
                changes.add("Broker " + replica.broker() + (replica.inSync() ? " joins" : " leaves")
                    + " the in-sync replicas of");
            }
        }
        return changes;
    }
}
