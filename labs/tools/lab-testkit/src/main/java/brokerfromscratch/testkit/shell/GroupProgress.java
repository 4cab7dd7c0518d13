package brokerfromscratch.testkit.shell;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Finds out whether a group has come to rest: its rebalance is over, and the members that poll have read all they can.
 *
 * @param own the members that {@code member(...)} has started; the group may have others
 */
record GroupProgress(Admin admin, String group, List<GroupConsumer> own) {
    /** Returns what the group is waiting for. */
    Optional<String> missing() throws ExecutionException, InterruptedException {
        var polling = own.stream().filter(GroupConsumer::isPolling).toList();
        if (polling.isEmpty()) {
            return Optional.empty();
        }
        var isBalanced = OwnBroker.offers(ApiKeys.DESCRIBE_GROUPS)
            ? describe().filter(described -> isBalanced(described, polling)).isPresent() : membersAgree(polling);
        if (!isBalanced) {
            var stalled = own.stream().filter(member -> !member.isPolling()).map(GroupConsumer::name).toList();
            return Optional.of("the rebalance of " + group
                + (stalled.isEmpty() ? "" : " (not polling: " + Screen.list(stalled) + ")"));
        }
        return polling.stream().flatMap(member -> member.partitions().stream().filter(partition -> !hasRead(member, partition))
            .map(partition -> member.name() + " to read " + partition)).findFirst();
    }

    /** Returns true if the coordinator lists this member. If it cannot be asked, true until the others have taken over. */
    boolean has(String memberId) throws ExecutionException, InterruptedException {
        if (!OwnBroker.offers(ApiKeys.DESCRIBE_GROUPS)) {
            return missing().isPresent();
        }
        return describe().filter(described -> assignments(described).containsKey(memberId)).isPresent();
    }

    private Optional<ConsumerGroupDescription> describe() throws ExecutionException, InterruptedException {
        try {
            return Optional.of(admin.describeConsumerGroups(List.of(group)).describedGroups().get(group).get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Between the two rounds of a cooperative rebalance, a group is stable, too, but some partitions have no owner. */
    private static boolean isBalanced(ConsumerGroupDescription described, List<GroupConsumer> polling) {
        var assignments = assignments(described);
        var owned = assignments.values().stream().flatMap(Set::stream).toList();
        return described.groupState() == GroupState.STABLE && polling.stream().allMatch(member ->
            Set.copyOf(member.partitions()).equals(assignments.get(member.id())) && owned.containsAll(subscribed(member)));
    }

    /** Judges without the coordinator: the members that poll are in one generation, and that one owns all partitions. */
    private boolean membersAgree(List<GroupConsumer> polling) {
        var generation = polling.get(0).generation();
        var current = own.stream().filter(member -> member.generation() == generation).toList();
        var owned = current.stream().flatMap(member -> member.partitions().stream()).toList();
        return generation >= 0 && current.containsAll(polling)
            && polling.stream().allMatch(member -> owned.containsAll(subscribed(member)));
    }

    private static Map<String, Set<TopicPartition>> assignments(ConsumerGroupDescription described) {
        return described.members().stream()
            .collect(Collectors.toMap(MemberDescription::consumerId, member -> member.assignment().topicPartitions()));
    }

    /** Returns the partitions that must have an owner. A classic group learns of added ones only with its next metadata. */
    private static List<TopicPartition> subscribed(GroupConsumer member) {
        if (member.hasNewProtocol()) {
            return member.call(KafkaConsumer::subscription).stream()
                .flatMap(topic -> ClusterView.namesOfPartitions(topic).stream()).toList();
        }
        return member.call(consumer -> consumer.subscription().stream()
            .flatMap(topic -> consumer.partitionsFor(topic, Duration.ofSeconds(1)).stream())
            .map(each -> new TopicPartition(each.topic(), each.partition())).toList());
    }

    private static boolean hasRead(GroupConsumer member, TopicPartition partition) {
        var isDeleted = !ClusterView.namesOfPartitions(partition.topic()).contains(partition);
        if (isDeleted || member.call(KafkaConsumer::paused).contains(partition)) {
            return true;
        }
        var offsets = ClusterView.offsets(partition);
        var position = member.position(partition);
        return offsets.isPresent() && position <= offsets.get().end()
            && position >= (member.isReadCommitted() ? offsets.get().stable() : offsets.get().end());
    }
}
