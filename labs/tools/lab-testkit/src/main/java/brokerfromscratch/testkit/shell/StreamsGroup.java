package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.Clients;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/**
 * The instances of one application. One that has ended does not leave its group, so until its session times out, the others
 * are RUNNING without its tasks.
 */
record StreamsGroup(String applicationId, List<StreamsInstance> instances, Events events) {
    /** Waits until the running instances have all the tasks. A single one shows that by its own state. */
    void awaitTasks() {
        if (instances.size() > 1) {
            try (var clients = Clients.of(ClusterView.bootstrapServers())) {
                var admin = clients.admin(ShellCommands.OBSERVER);
                Wait.upTo(Wait.LIMIT, () -> missing(admin));
            }
        }
        Wait.upTo(Wait.LIMIT, () -> undiscoveredTopic().map(topic -> applicationId + " to notice the topic " + topic));
    }

    private Optional<String> undiscoveredTopic() {
        var running = instances.stream().filter(instance -> !instance.hasEnded()).toList();
        var read = running.stream().flatMap(instance -> instance.partitionsOfThreads().stream()).flatMap(Set::stream)
            .map(TopicPartition::topic).toList();
        return running.stream().flatMap(instance -> instance.topicsToDiscover().stream()).filter(topic -> !read.contains(topic))
            .findFirst();
    }

    private Optional<String> missing(Admin admin) throws ExecutionException, InterruptedException {
        var threads = instances.stream().filter(instance -> !instance.hasEnded())
            .flatMap(instance -> instance.partitionsOfThreads().stream()).toList();
        if (threads.isEmpty()) {
            return Optional.empty();
        }
        var group = admin.describeConsumerGroups(List.of(applicationId)).describedGroups().get(applicationId).get();
        if (group.members().size() > threads.size() && instances.stream().anyMatch(StreamsInstance::hasEnded)) {
            events.add(applicationId + ": an instance that has ended keeps its tasks until session.timeout.ms has passed");
            return Optional.of("the session of an ended instance of " + applicationId + " to time out");
        }
        var assigned = group.members().stream().map(member -> member.assignment().topicPartitions()).toList();
        return Wait.unless(group.groupState() == GroupState.STABLE && assigned.containsAll(threads),
            "the rebalance of " + applicationId);
    }
}
