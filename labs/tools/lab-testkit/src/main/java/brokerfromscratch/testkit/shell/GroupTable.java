package brokerfromscratch.testkit.shell;

import static brokerfromscratch.testkit.shell.StateCommands.UNKNOWN;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.shell.StateCommands.GroupRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** Makes the table of {@code group(id)}, for a consumer group or a share group. */
record GroupTable(Admin admin, String id) {
    private record Member(String clientId, Set<TopicPartition> partitions) {}

    static Rows<GroupRow> of(String id) throws Exception {
        ClusterView.awaitMarkers();
        try (var clients = Clients.of(ClusterView.bootstrapServers())) {
            var table = new GroupTable(clients.admin(ShellCommands.OBSERVER), id);
            try {
                return table.ofConsumerGroup();
            } catch (IllegalArgumentException noConsumerGroup) {
                if (!OwnBroker.offers(ApiKeys.SHARE_GROUP_DESCRIBE)) {
                    throw noConsumerGroup;
                }
                return table.ofShareGroup();
            }
        }
    }

    private Rows<GroupRow> ofConsumerGroup() throws Exception {
        var group = answer(admin.describeConsumerGroups(List.of(id)).describedGroups().get(id));
        var members = group.members().stream()
            .map(each -> new Member(each.clientId(), each.assignment().topicPartitions())).toList();
        var offsets = answer(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata());
        var rows = new ArrayList<GroupRow>();
        var notes = new ArrayList<String>();
        ends(members, offsets.keySet()).forEach((partition, end) -> {
            var committed = offsets.get(partition) == null ? UNKNOWN : offsets.get(partition).offset();
            var lag = committed == UNKNOWN || end == UNKNOWN ? UNKNOWN : end - committed;
            rows.add(new GroupRow(partition.toString(), owners(members, partition), committed, end, lag));
            ClusterView.offsets(partition).filter(log -> committed != UNKNOWN && committed < log.start())
                .ifPresent(log -> notes.add(partition + ": the lag includes the deleted records before offset " + log.start()));
            ClusterView.openTransaction(partition).ifPresent(notes::add);
        });
        rows.addAll(idle(members));
        return new Rows<>("group %s (%s, coordinator %d)".formatted(id, group.groupState(), group.coordinator().id()), rows,
            rows.isEmpty() ? List.of("it has neither members nor committed offsets") : notes);
    }

    private Rows<GroupRow> ofShareGroup() throws Exception {
        var group = answer(admin.describeShareGroups(List.of(id)).describedGroups().get(id));
        var members = group.members().stream()
            .map(each -> new Member(each.clientId(), each.assignment().topicPartitions())).toList();
        var offsets = answer(admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(id));
        var rows = new ArrayList<GroupRow>();
        ends(members, offsets.keySet()).forEach((partition, end) -> {
            var progress = Optional.ofNullable(offsets.get(partition));
            rows.add(new GroupRow(partition.toString(), owners(members, partition),
                progress.map(SharePartitionOffsetInfo::startOffset).orElse(UNKNOWN), end,
                progress.flatMap(SharePartitionOffsetInfo::lag).orElse(UNKNOWN)));
        });
        rows.addAll(idle(members));
        return new Rows<>("share group %s (%s, coordinator %d)".formatted(id, group.groupState(), group.coordinator().id()), rows,
            List.of("here, committed is the first unfinished offset, and lag counts the unfinished records"));
    }

    private <T> T answer(KafkaFuture<T> request) throws Exception {
        return StateCommands.found(request, "group " + id, "the coordinator");
    }

    /** Returns the high watermark of each partition that has a member or an offset, sorted by name. */
    private static Map<TopicPartition, Long> ends(List<Member> members, Set<TopicPartition> withOffset) {
        var ends = new TreeMap<TopicPartition, Long>(ClusterView.BY_NAME);
        withOffset.forEach(partition -> ends.put(partition, UNKNOWN));
        members.forEach(member -> member.partitions().forEach(partition -> ends.put(partition, UNKNOWN)));
        ends.putAll(StateCommands.highWatermarks(ShellCommands.cluster().brokerIds(), ends.keySet()));
        return ends;
    }

    private static String owners(List<Member> members, TopicPartition partition) {
        var names = members.stream().filter(each -> each.partitions().contains(partition)).map(Member::clientId).toList();
        return names.isEmpty() ? "-" : Screen.list(names.stream().sorted().toList());
    }

    private static List<GroupRow> idle(List<Member> members) {
        return members.stream().filter(each -> each.partitions().isEmpty()).map(Member::clientId).sorted()
            .map(name -> new GroupRow("-", name, UNKNOWN, UNKNOWN, UNKNOWN)).toList();
    }
}
