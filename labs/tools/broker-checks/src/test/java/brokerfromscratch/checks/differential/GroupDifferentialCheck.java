package brokerfromscratch.checks.differential;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.differential.GroupQuestioner.GroupQuestion;
import brokerfromscratch.checks.differential.GroupQuestioner.Names;
import brokerfromscratch.testkit.ApacheCluster;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ProcessCluster;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Not part of a usual build: it needs Apache Kafka's jars. It takes {@code -Dseeds} and {@code -Dseed} as the other check. */
@Tag("differential")
@DisplayName("mini-broker and Apache Kafka, asked the same about a group with group.protocol=consumer, or with both protocols,")
class GroupDifferentialCheck {
    private static final int SEEDS = 100;
    private static final int QUESTIONS = 80;
    /** No session ends, and Kafka computes each target immediately, as we do. */
    private static final Map<String, String> SETTINGS = Map.of("offsets.topic.num.partitions", "1",
            "group.consumer.session.timeout.ms", "3600000", "group.consumer.max.session.timeout.ms", "3600000",
            "group.consumer.assignment.interval.ms", "0", "group.consumer.assignor.offload.enable", "false",
            "group.initial.rebalance.delay.ms", "0", "group.max.session.timeout.ms", "3600000", "group.consumer.max.size", "4");

    private final Map<String, Integer> answers = new TreeMap<>();

    @Test
    @DisplayName("answer the same in every field but the texts of errors")
    void answerTheSame() throws Exception {
        var first = Long.getLong("seed", 1);
        var seeds = Integer.getInteger("seeds", System.getProperty("seed") == null ? SEEDS : 1);
        var stories = new ArrayList<String>();
        try (var kafka = new GroupSide(ApacheCluster.start(SETTINGS)); var ours = new GroupSide(ProcessCluster.start(SETTINGS))) {
            for (long seed = first; seed < first + seeds; seed++) {
                var pure = new GroupQuestioner("pure-" + seed, seed, List.of("a", "b", "c", "d"));
                firstDifference("pure-" + seed, listed -> pure.next(), kafka, ours).ifPresent(stories::add);
                var mixed = new MixedGroupQuestioner("mixed-" + seed, seed);
                firstDifference("mixed-" + seed, mixed::next, kafka, ours).ifPresent(stories::add);
            }
        }
        answers.forEach((answer, count) -> System.out.printf("%6d  %s%n", count, answer));
        assertThat(stories).as("histories that end in a difference").isEmpty();
    }

    private Optional<String> firstDifference(String group, Function<JsonNode, GroupQuestion> questioner, GroupSide kafka,
            GroupSide ours) throws IOException {
        var story = new StringBuilder("\n" + group);
        JsonNode listed = MissingNode.getInstance();
        for (int i = 0; i < QUESTIONS; i++) {
            var question = questioner.apply(listed);
            story.append("\n  v%d %s".formatted(question.version(), question.body().apply(ours.names)));
            var expected = kafka.ask(question, group);
            var before = listed;
            listed = kafka.listed(group);
            story.append("\n      %s\n      %s".formatted(expected, listed));
            var differences = Comparison.of(expected, ours.ask(question, group));
            var isLast = isHasty(question, before, listed);
            if (differences.isEmpty()) {
                differences = isLast ? Comparison.of(listed.path("groupType"), ours.listed(group).path("groupType"))
                        : Comparison.of(listed, ours.listed(group));
            }
            if (!differences.isEmpty()) {
                return Optional.of(story + "\n  " + differences);
            }
            var error = expected.findValuesAsText("errorCode").stream().map(Short::valueOf).max(Short::compare).orElse((short) 0);
            answers.merge(question.api() + " " + Errors.forCode(error), 1, Integer::sum);
            if (hasMigrated(before, listed)) {
                answers.merge("a running group becomes " + listed.get("groupType").asText(), 1, Integer::sum);
            }
            if (isLast) {
                break;
            }
            Optional.ofNullable(question.member()).ifPresent(member -> member.accept(expected));
        }
        return Optional.empty();
    }

    private static boolean hasMigrated(JsonNode before, JsonNode after) {
        return !before.path("groupState").asText("Empty").equals("Empty")
                && !before.path("groupType").equals(after.path("groupType"));
    }

    /**
     * Returns whether the group has become classic while partitions were moving. Then our members keep what they own, and Kafka's
     * get their targets, so the history ends here. The JoinGroup that converts the group can itself begin such a move.
     */
    private static boolean isHasty(GroupQuestion question, JsonNode before, JsonNode after) {
        var states = question.api() == ApiKeys.JOIN_GROUP ? Stream.of(before, after) : Stream.of(before);
        return hasMigrated(before, after) && before.get("groupType").asText().equals("consumer")
                && states.anyMatch(group -> !group.get("groupState").asText().equals("Stable"));
    }

    /** One broker, with the topics and a coordinator. */
    private static final class GroupSide implements AutoCloseable {
        private final Map<String, Uuid> topicIds = new TreeMap<>();
        private final Names names = new Names(topicIds, new TreeMap<>());
        private final Side side;

        GroupSide(Cluster cluster) throws Exception {
            side = new Side(cluster);
            try (var clients = Clients.of(cluster)) {
                for (var topic : GroupQuestioner.TOPICS.entrySet()) {
                    topicIds.put(topic.getKey(), clients.createTopic(topic.getKey(), topic.getValue()));
                }
                clients.admin().listConsumerGroupOffsets("any").all().get();
            }
        }

        JsonNode ask(GroupQuestion question, String groupId) throws IOException {
            var body = question.body().apply(names);
            var answer = side.ask(question.api(), question.version(), body);
            if (body instanceof JoinGroupRequestData join && join.memberId().isEmpty()
                    && !answer.get("memberId").asText().isEmpty()) {
                names.members().put(groupId + "/" + names.members().keySet().stream()
                        .filter(name -> name.startsWith(groupId + "/")).count(), answer.get("memberId").asText());
            }
            if (question.api() == ApiKeys.LIST_GROUPS) {
                ((ArrayNode) answer.get("groups")).removeIf(group -> !group.get("groupId").asText().equals(groupId));
            }
            return comparable(answer);
        }

        JsonNode listed(String groupId) throws IOException {
            return ask(new GroupQuestion(ApiKeys.LIST_GROUPS, 5, null, any -> new ListGroupsRequestData()), groupId)
                    .get("groups").path(0);
        }

        /** Leaves out the texts of errors, replaces ids by names, reads classic assignments, and sorts all lists. */
        private JsonNode comparable(JsonNode node) {
            if (node.isArray()) {
                return JsonNodeFactory.instance.arrayNode().addAll(node.valueStream().map(this::comparable)
                        .sorted(Comparator.comparing(JsonNode::toString)).toList());
            }
            if (node instanceof ObjectNode fields) {
                fields.remove("errorMessage");
                fields.properties().forEach(field -> field.setValue(comparable(
                        field.getValue() instanceof BinaryNode bytes && field.getKey().endsWith("ssignment")
                                ? assignment(bytes.binaryValue()) : field.getValue())));
            }
            return Stream.concat(topicIds.entrySet().stream(), names.members().entrySet().stream())
                    .filter(id -> id.getValue().toString().equals(node.asText())).findFirst()
                    .<JsonNode>map(id -> new TextNode(id.getKey())).orElse(node);
        }

        private static JsonNode assignment(byte[] bytes) {
            var read = JsonNodeFactory.instance.objectNode();
            if (bytes.length > 0) {
                var partitions = read.put("version", ByteBuffer.wrap(bytes).getShort()).putArray("partitions");
                ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(bytes)).partitions()
                        .forEach(each -> partitions.addObject().put("topic", each.topic()).put("number", each.partition()));
            }
            return read;
        }

        @Override
        public void close() throws IOException {
            side.close();
        }
    }
}
