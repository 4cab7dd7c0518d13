package brokerfromscratch.checks.differential;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.differential.GroupQuestioner.GroupQuestion;
import brokerfromscratch.testkit.ApacheCluster;
import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ProcessCluster;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Not part of a usual build: it needs Apache Kafka's jars. It takes {@code -Dseeds} and {@code -Dseed} as the other check. */
@Tag("differential")
@DisplayName("mini-broker and Apache Kafka, asked the same about a group with group.protocol=consumer,")
class GroupDifferentialCheck {
    private static final int SEEDS = 100;
    private static final int QUESTIONS = 80;
    /** No session ends, and Kafka computes each target immediately, as we do. */
    private static final Map<String, String> SETTINGS = Map.of("offsets.topic.num.partitions", "1",
            "group.consumer.session.timeout.ms", "3600000", "group.consumer.max.session.timeout.ms", "3600000",
            "group.consumer.assignment.interval.ms", "0", "group.consumer.assignor.offload.enable", "false",
            "group.consumer.migration.policy", "disabled", "group.consumer.max.size", "4");

    private final Map<String, Integer> answers = new TreeMap<>();

    @Test
    @DisplayName("answer the same in every field but the texts of errors")
    void answerTheSame() throws Exception {
        var first = Long.getLong("seed", 1);
        var seeds = Integer.getInteger("seeds", System.getProperty("seed") == null ? SEEDS : 1);
        var stories = new ArrayList<String>();
        try (var kafka = new GroupSide(ApacheCluster.start(SETTINGS)); var ours = new GroupSide(ProcessCluster.start(SETTINGS))) {
            for (long seed = first; seed < first + seeds; seed++) {
                firstDifference(seed, kafka, ours).ifPresent(stories::add);
            }
        }
        answers.forEach((answer, count) -> System.out.printf("%6d  %s%n", count, answer));
        assertThat(stories).as("histories that end in a difference").isEmpty();
    }

    private Optional<String> firstDifference(long seed, GroupSide kafka, GroupSide ours) throws IOException {
        var questioner = new GroupQuestioner(seed);
        var story = new StringBuilder("\nseed " + seed);
        for (int i = 0; i < QUESTIONS; i++) {
            var question = questioner.next();
            var expected = kafka.ask(question, seed);
            var differences = Comparison.of(expected, ours.ask(question, seed));
            story.append("\n  v%d %s\n      %s".formatted(question.version(), question.body().apply(ours.topicIds), expected));
            if (!differences.isEmpty()) {
                return Optional.of(story + "\n  " + differences);
            }
            var error = expected.findValuesAsText("errorCode").stream().map(Short::valueOf).max(Short::compare).orElse((short) 0);
            answers.merge(question.api() + " " + Errors.forCode(error), 1, Integer::sum);
            Optional.ofNullable(question.member()).ifPresent(member -> member.hear(expected));
        }
        return Optional.empty();
    }

    /** One broker, with the topics and a coordinator. */
    private static final class GroupSide implements AutoCloseable {
        private final Map<String, Uuid> topicIds = new TreeMap<>();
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

        JsonNode ask(GroupQuestion question, long seed) throws IOException {
            var answer = side.ask(question.api(), question.version(), question.body().apply(topicIds));
            if (question.api() == ApiKeys.LIST_GROUPS) {
                ((ArrayNode) answer.get("groups")).removeIf(group -> !group.get("groupId").asText().equals("group-" + seed));
            }
            return comparable(answer);
        }

        /** Leaves out the texts of errors, replaces the ids of topics by their names, and sorts all lists. */
        private JsonNode comparable(JsonNode node) {
            if (node.isArray()) {
                return JsonNodeFactory.instance.arrayNode().addAll(node.valueStream().map(this::comparable)
                        .sorted(Comparator.comparing(JsonNode::toString)).toList());
            }
            if (node instanceof ObjectNode fields) {
                fields.remove("errorMessage");
                fields.properties().forEach(field -> field.setValue(comparable(field.getValue())));
            }
            return topicIds.keySet().stream().filter(name -> topicIds.get(name).toString().equals(node.asText())).findFirst()
                    .<JsonNode>map(TextNode::new).orElse(node);
        }

        @Override
        public void close() throws IOException {
            side.close();
        }
    }
}
