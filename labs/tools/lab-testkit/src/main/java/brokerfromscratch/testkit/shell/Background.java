package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.Clients;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;

/** The clients that commands have started for one cluster. They end with it. One command at a time uses this class. */
final class Background {
    final Events events = new Events();
    final ShellProducer producer = new ShellProducer();
    final List<GroupConsumer> members = new ArrayList<>();
    final List<StreamsInstance> instances = new ArrayList<>();
    private final List<AutoCloseable> closings = new ArrayList<>();

    /** Returns the client, and closes it in this way when the cluster ends. */
    <C> C own(C client, Consumer<C> closing) {
        closings.add(() -> closing.accept(client));
        return client;
    }

    /** Waits until all topologies and members have done what they can, and prints that. Returns false if there was nothing. */
    boolean report() {
        awaitTopologies();
        if (ClusterView.hasMajority()) {
            members.stream().map(GroupConsumer::group).distinct().forEach(this::awaitGroup);
        }
        var lines = events.take();
        lines.forEach(line -> Screen.say("%s", line));
        return !lines.isEmpty();
    }

    void awaitTopologies() {
        if (ClusterView.hasMajority()) {
            instances.stream().collect(Collectors.groupingBy(StreamsInstance::applicationId))
                .forEach((id, ofApplication) -> new StreamsGroup(id, ofApplication, events).awaitTasks());
            instances.forEach(StreamsInstance::awaitIdle);
        }
    }

    private void awaitGroup(String group) {
        Needs.TOPICS.check();
        var own = members.stream().filter(member -> member.group().equals(group)).toList();
        if (own.size() > 1 && LaterFeature.SEVERAL_MEMBERS.isMissing() && !OwnBroker.offers(ApiKeys.DESCRIBE_GROUPS)) {
            events.add(LaterFeature.SEVERAL_MEMBERS.inWords());
            return;                                         // this group would never come to rest
        }
        ClusterView.awaitMarkers();
        own.forEach(member -> member.partitions().forEach(ClusterView::awaitReplication));
        try (var clients = Clients.of(ClusterView.bootstrapServers())) {
            var progress = new GroupProgress(clients.admin(ShellCommands.OBSERVER), group, own);
            Wait.quietly(Wait.LIMIT, progress::missing)
                .ifPresent(what -> events.add("stopped waiting for " + what + "; watch() waits again"));
        }
        own.stream().filter(GroupConsumer::isPolling).forEach(this::explainUnread);
    }

    /** Reports why a member does not get some of the records in its partitions. */
    private void explainUnread(GroupConsumer member) {
        var paused = member.call(KafkaConsumer::paused);
        member.call(KafkaConsumer::subscription).stream().sorted().forEach(topic -> explainChange(member, topic));
        for (var partition : member.partitions()) {
            if (paused.contains(partition)) {
                events.add(member.name() + " has paused " + partition);
            }
            if (member.isReadCommitted()) {
                ClusterView.openTransaction(partition).ifPresent(events::add);
            }
            ClusterView.unreplicated(partition).ifPresent(events::add);
        }
    }

    private void explainChange(GroupConsumer member, String topic) {
        member.updateTopicId(topic);
        var count = ClusterView.partitions(topic).size();
        if (count == 0) {
            events.add(member.name() + " subscribes to " + topic + ", which does not exist");
        } else if (!member.hasNewProtocol() && member.knowsFewerPartitions(topic, count)) {
            events.add("%s learns of the new partitions of %s within metadata.max.age.ms=%s"
                .formatted(member.name(), topic, member.setting("metadata.max.age.ms")));
        }
    }

    /** A client that does not close, for example because another thread is polling it, must not prevent the next cluster. */
    void close() {
        List.copyOf(members).forEach(member -> Utils.closeQuietly(member::discard, member.name()));
        closings.forEach(closing -> Utils.closeQuietly(closing, "a client"));
    }
}
