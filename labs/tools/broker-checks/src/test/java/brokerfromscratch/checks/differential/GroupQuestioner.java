package brokerfromscratch.checks.differential;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Invents the requests of the members of one group, and of the tools that look at it. A random request would nearly always be
 * rejected, so each member remembers what it was told, and mostly says the truth.
 *
 * <p>All members ask for the assignor {@code range}, because {@code uniform} is free to choose among equally good targets. None
 * uses a regular expression, because Kafka evaluates it in the background.
 */
final class GroupQuestioner {
    static final Map<String, Integer> TOPICS = new TreeMap<>(Map.of("alarms", 2, "readings", 5));

    /** The ids that one broker has chosen, by the names that questions and comparable answers have in their place. */
    record Names(Map<String, Uuid> topics, Map<String, String> members) {
        String member(String name) {
            return members.getOrDefault(name, name);
        }
    }

    /** A request, once the ids on one broker are known. {@code member} hears the response; it may be null. */
    record GroupQuestion(ApiKeys api, int version, Consumer<JsonNode> member, Function<Names, ApiMessage> body) {}

    /** What a member was told last. */
    static final class Member {
        final String name;
        final boolean isStatic;
        final Map<String, List<Integer>> assigned = new TreeMap<>();
        int process;
        int epoch;

        Member(String name, boolean isStatic) {
            this.name = name;
            this.isStatic = isStatic;
        }

        String id() {
            return name + process;
        }

        void hear(JsonNode response) {
            if (response.get("errorCode").asInt() == Errors.UNKNOWN_MEMBER_ID.code()) {
                epoch = 0;
            } else if (response.get("errorCode").asInt() == Errors.NONE.code()) {
                epoch = Math.max(0, response.get("memberEpoch").asInt());
                process += epoch == 0 ? 1 : 0;
            }
            if (response.hasNonNull("assignment")) {
                assigned.clear();
                response.get("assignment").get("topicPartitions").forEach(topic -> topic.get("partitions").forEach(each ->
                        assigned.computeIfAbsent(topic.get("topicId").asText(), name -> new ArrayList<>()).add(each.asInt())));
            }
        }
    }

    private final String group;
    private final SplittableRandom random;
    private final List<Member> members;

    /** @param names of the members; those from "c" on are static */
    GroupQuestioner(String group, long seed, List<String> names) {
        this.members = names.stream().map(name -> new Member(name, name.compareTo("c") >= 0)).toList();
        this.group = group;
        this.random = new SplittableRandom(seed);
    }

    GroupQuestion next() {
        var member = members.get(random.nextInt(members.size()));
        return switch (random.nextInt(24)) {
            case 0, 1, 2 -> tool(ApiKeys.CONSUMER_GROUP_DESCRIBE, random.nextInt(2), new ConsumerGroupDescribeRequestData()
                    .setGroupIds(List.of(group)).setIncludeAuthorizedOperations(random.nextBoolean()));
            case 3, 4, 5 -> tool(ApiKeys.OFFSET_COMMIT, oneIn(8) ? 8 : 9, commit(member.id(), anyEpoch(member)));
            case 6 -> tool(ApiKeys.OFFSET_FETCH, 9, fetch(member));
            case 7 -> ofATool();
            default -> heartbeat(member);
        };
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private String anyTopic() {
        return oneIn(3) ? "alarms" : "readings";
    }

    private int anyEpoch(Member member) {
        return oneIn(6) ? -1 : member.epoch + random.nextInt(-2, 2);
    }

    private static GroupQuestion tool(ApiKeys api, int version, ApiMessage body) {
        return new GroupQuestion(api, version, null, ids -> body);
    }

    private GroupQuestion ofATool() {
        var deleted = new OffsetDeleteRequestData().setGroupId(oneIn(5) ? "" : group);
        deleted.topics().add(new OffsetDeleteRequestTopic().setName(anyTopic())
                .setPartitions(List.of(new OffsetDeleteRequestPartition())));
        return switch (random.nextInt(4)) {
            case 0 -> tool(ApiKeys.LIST_GROUPS, 5, new ListGroupsRequestData().setTypesFilter(List.of("consumer")));
            case 1 -> tool(ApiKeys.DESCRIBE_GROUPS, random.nextInt(5, 7),
                    new DescribeGroupsRequestData().setGroups(List.of(group)));
            case 2 -> tool(ApiKeys.DELETE_GROUPS, 2, new DeleteGroupsRequestData().setGroupsNames(List.of(group)));
            default -> tool(ApiKeys.OFFSET_DELETE, 0, deleted);
        };
    }

    String anyMemberId() {
        return members.get(random.nextInt(members.size())).id();
    }

    OffsetCommitRequestData commit(String memberId, int epoch) {
        var topic = anyTopic();
        var partition = new OffsetCommitRequestPartition().setPartitionIndex(random.nextInt(TOPICS.get(topic)))
                .setCommittedOffset(random.nextInt(100));
        return new OffsetCommitRequestData().setGroupId(group).setMemberId(memberId).setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(topic).setPartitions(List.of(partition))));
    }

    private OffsetFetchRequestData fetch(Member member) {
        var asked = new OffsetFetchRequestGroup().setGroupId(group).setTopics(null);
        return new OffsetFetchRequestData()
                .setGroups(List.of(oneIn(3) ? asked : asked.setMemberId(member.id()).setMemberEpoch(anyEpoch(member))));
    }

    private GroupQuestion heartbeat(Member member) {
        var epoch = mostlyRightEpoch(member);
        var request = new ConsumerGroupHeartbeatRequestData().setGroupId(oneIn(80) ? "" : group).setMemberEpoch(epoch)
                .setMemberId(oneIn(30) ? "stranger" : member.id()).setInstanceId(member.isStatic ? member.name : null);
        if (epoch == 0 || oneIn(8)) {
            request.setRebalanceTimeoutMs(oneIn(20) ? -1 : 3_600_000).setServerAssignor(oneIn(20) ? "unknown" : "range")
                    .setSubscribedTopicNames(oneIn(3) ? List.of(anyTopic()) : List.of("alarms", "readings", "missing"));
        }
        var owned = epoch == 0 ? Map.<String, List<Integer>>of() : oneIn(4) ? null : new TreeMap<>(member.assigned);
        return new GroupQuestion(ApiKeys.CONSUMER_GROUP_HEARTBEAT, random.nextInt(2), oneIn(8) ? null : member::hear, ids ->
                request.duplicate().setTopicPartitions(owned == null ? null : owned.entrySet().stream().map(topic ->
                        new TopicPartitions().setTopicId(ids.topics().get(topic.getKey())).setPartitions(topic.getValue()))
                        .toList()));
    }

    private int mostlyRightEpoch(Member member) {
        if (oneIn(12)) {
            return random.nextInt(-3, 1);
        }
        return oneIn(12) ? anyEpoch(member) : member.epoch;
    }
}
