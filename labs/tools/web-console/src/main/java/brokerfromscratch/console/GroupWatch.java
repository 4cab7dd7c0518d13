package brokerfromscratch.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Asks for the consumer groups, their members and their committed offsets. */
final class GroupWatch implements AutoCloseable {
    private static final int TIMEOUT_MS = 2_000;
    private static final Comparator<TopicPartition> BY_NAME =
        Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    /** Epoch and target are null in a classic group. */
    record Member(String id, String name, List<String> partitions, Integer epoch, List<String> target) {}

    /** A partition that a group reads or has read. What it does not have is null. For the lag, see {@link Lag}. */
    record Position(String partition, String member, Long committed, Long lag) {}

    record Group(String name, String state, int coordinator, List<Member> members, List<Position> positions) {}

    private final Admin admin;
    private final Supplier<Cluster> cluster;
    private final Events events;
    private final SortedMap<String, Group> groups = new ConcurrentSkipListMap<>();

    GroupWatch(Clients clients, Supplier<Cluster> cluster, Events events) {
        this.admin = clients.admin(TIMEOUT_MS);
        this.cluster = cluster;
        this.events = events;
    }

    List<Group> latest() {
        return List.copyOf(groups.values());
    }

    void look() throws InterruptedException {
        var names = names();
        if (names.isEmpty()) {
            return;
        }
        var descriptions = admin.describeConsumerGroups(names).describedGroups();
        var offsets = admin.listConsumerGroupOffsets(
            names.stream().collect(Collectors.toMap(name -> name, name -> new ListConsumerGroupOffsetsSpec())));
        for (var name : names) {
            try {
                var group = view(descriptions.get(name).get(), offsets.partitionsToOffsetAndMetadata(name).get());
                tell(groups.put(name, group), group);
            } catch (ExecutionException e) {
                groups.computeIfPresent(name, (same, old) -> e.getCause() instanceof GroupIdNotFoundException ? null
                    : new Group(name, "no answer", old.coordinator(), old.members(), old.positions()));
            }
        }
    }

    /** Includes the groups that we know, because no broker lists a group while its coordinator is down. */
    private Set<String> names() throws InterruptedException {
        var names = new TreeSet<>(groups.keySet());
        try {
            admin.listGroups().valid().get().stream().filter(group -> List.of("consumer", "").contains(group.protocol()))
                .forEach(group -> names.add(group.groupId()));
        } catch (ExecutionException e) {
            // the next look finds the new ones
        }
        return names;
    }

    private Group view(ConsumerGroupDescription group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        var readers = new TreeMap<TopicPartition, String>(BY_NAME);
        offsets.keySet().forEach(partition -> readers.put(partition, null));
        var members = new ArrayList<Member>();
        var clientIds = group.members().stream()
            .collect(Collectors.groupingBy(MemberDescription::clientId, Collectors.counting()));
        for (var member : group.members()) {
            var partitions = member.assignment().topicPartitions();
            var name = nameOf(member, clientIds.get(member.clientId()) > 1);
            partitions.forEach(partition -> readers.put(partition, name));
            members.add(new Member(member.consumerId(), name, names(member.assignment()),
                member.memberEpoch().orElse(null), member.targetAssignment().map(GroupWatch::names).orElse(null)));
        }
        members.sort(Comparator.comparing(Member::id));
        return new Group(group.groupId(), group.groupState().toString(), group.coordinator().id(), members,
            positions(readers, offsets));
    }

    /** Many programs keep their library's client id, so members that share one get the end of their member id, too. */
    private static String nameOf(MemberDescription member, boolean isShared) {
        var id = member.consumerId();
        return isShared ? member.clientId() + " (…" + id.substring(Math.max(0, id.length() - 6)) + ")" : member.clientId();
    }

    private static List<String> names(MemberAssignment assignment) {
        return assignment.topicPartitions().stream().sorted(BY_NAME).map(String::valueOf).toList();
    }

    private List<Position> positions(Map<TopicPartition, String> readers, Map<TopicPartition, OffsetAndMetadata> offsets) {
        var committed = offsets.entrySet().stream().filter(each -> each.getValue() != null)
            .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset()));
        var lags = Lag.of(committed, cluster.get(), admin);
        return readers.keySet().stream()
            .map(each -> new Position(each.toString(), readers.get(each), committed.get(each), lags.get(each))).toList();
    }

    private void tell(Group before, Group after) {
        var old = before == null ? List.<Member>of() : before.members();
        old.stream().filter(member -> after.members().stream().noneMatch(same -> same.id().equals(member.id())))
            .forEach(member -> events.add(member.name() + " is no longer in group " + after.name() + "."));
        if (isRebalancing(after) && (before == null || !isRebalancing(before))) {
            events.add("Group " + after.name() + " rebalances.");
        }
        after.members().stream().filter(member -> !member.partitions().isEmpty())
            .filter(member -> old.stream().noneMatch(same -> same.id().equals(member.id())
                && same.partitions().equals(member.partitions())))
            .forEach(member -> events.add(member.name() + " reads " + Events.listed(member.partitions()) + "."));
    }

    private static boolean isRebalancing(Group group) {
        return List.of("PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling").contains(group.state());
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
