package brokerfromscratch.incidents.verdict;

import brokerfromscratch.incidents.scene.Scene;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.TopicPartition;

/** Finds what is still wrong with a cluster although readings flow. It looks at all topics, because a repair may avoid one. */
final class RemainingProblems {
    private static final int ANSWER_MS = 5_000;

    private final Scene scene;
    private final List<TopicPartition> leaderless = new ArrayList<>();
    private final List<TopicPartition> underReplicated = new ArrayList<>();

    RemainingProblems(Scene scene) throws InterruptedException, ExecutionException {
        this.scene = scene;
        var names = scene.admin().listTopics(new ListTopicsOptions().listInternal(true)).names().get();
        scene.admin().describeTopics(names).allTopicNames().get().forEach((topic, description) -> {
            for (var info : description.partitions()) {
                if (info.leader() == null || info.leader().isEmpty()) {
                    leaderless.add(new TopicPartition(topic, info.partition()));
                } else if (info.isr().size() < info.replicas().size()) {
                    underReplicated.add(new TopicPartition(topic, info.partition()));
                }
            }
        });
    }

    List<TopicPartition> leaderless() {
        return leaderless;
    }

    List<String> all() throws InterruptedException, ExecutionException {
        var remains = new ArrayList<String>();
        for (int id = 1; id <= scene.brokers().size(); id++) {
            remains.addAll(ofBroker(id));
        }
        if (!leaderless.isEmpty()) {
            remains.add("There is no leader for %s. Nobody can read the %,d readings there until it has one."
                .formatted(listed(leaderless), scene.fleet().acknowledgedBy(leaderless).cardinality()));
        }
        if (!underReplicated.isEmpty()) {
            remains.add("Not all replicas are in sync in " + listed(underReplicated) + ".");
        }
        var moving = scene.admin().listPartitionReassignments().reassignments().get().keySet();
        if (!moving.isEmpty()) {
            remains.add("Replicas are still being moved in " + listed(moving) + ".");
        }
        return remains;
    }

    private List<String> ofBroker(int id) throws InterruptedException {
        var name = scene.broker(id).name();
        if (!scene.broker(id).isRunning()) {
            return List.of(name + " does not run, so the cluster cannot survive another failure.");
        }
        try {
            var directories = scene.admin().describeLogDirs(List.of(id), new DescribeLogDirsOptions().timeoutMs(ANSWER_MS));
            return directories.allDescriptions().get().get(id).values().stream().filter(directory -> directory.error() != null)
                .map(offline -> "A disk of " + name + " is offline.").toList();
        } catch (ExecutionException e) {
            return List.of(name + " runs, but clients get no answer from it.");
        }
    }

    private static String listed(Collection<TopicPartition> partitions) {
        return partitions.size() > 3 ? partitions.size() + " partitions"
            : partitions.stream().map(TopicPartition::toString).sorted().collect(Collectors.joining(", "));
    }
}
