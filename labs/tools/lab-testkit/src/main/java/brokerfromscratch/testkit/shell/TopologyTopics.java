package brokerfromscratch.testkit.shell;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.TopologyDescription.Sink;
import org.apache.kafka.streams.TopologyDescription.Source;
import org.apache.kafka.streams.TopologyDescription.Subtopology;

/** The topics that a topology reads and writes. */
record TopologyTopics(TopologyDescription description) {
    /** A description doesn't mark the topics that Kafka Streams creates itself, but their names have fixed endings. */
    private static final Pattern INTERNAL =
        Pattern.compile("(?i).*-(repartition|subscription-(registration|response)(-\\d+)?-topic)");

    /** Kafka Streams fails if an input is missing, and waits for a missing output, which only the large broker creates. */
    void createMissing() {
        var needed = new TreeSet<String>();
        description.subtopologies().forEach(part -> needed.addAll(inputsOf(part)));
        description.globalStores().forEach(global -> needed.addAll(global.source().topicSet()));
        var outputs = nodes(Sink.class).map(Sink::topic).filter(Objects::nonNull).toList();
        var internal = outputs.stream().filter(needed::contains).filter(INTERNAL.asMatchPredicate()).toList();
        if (OwnBroker.isInUse()) {
            needed.addAll(outputs);
        }
        needed.removeAll(internal);
        needed.removeAll(ClusterView.topics());
        needed.forEach(topic -> TopicCommands.define(topic, partitionsBeside(topic), Map.of()));
    }

    /** The inputs of a join need the same number of partitions, so a new input follows one that the same tasks read. */
    private OptionalInt partitionsBeside(String topic) {
        return description.subtopologies().stream().map(TopologyTopics::inputsOf).filter(inputs -> inputs.contains(topic))
            .flatMap(List::stream).mapToInt(input -> ClusterView.partitions(input).size()).filter(count -> count > 0).max();
    }

    /** Prints which topics can't be created, because the topology doesn't name them. */
    void explainUnnamed() {
        patterns().filter(pattern -> ClusterView.topics().stream().noneMatch(pattern.asMatchPredicate())).forEach(pattern ->
            Screen.say("no topic matches %s yet; a topology that repartitions needs one before it starts", pattern));
        if (OwnBroker.isInUse() && nodes(Sink.class).anyMatch(sink -> sink.topic() == null)) {
            Screen.say("this topology chooses a topic for each record; create those with topic(name), or it waits for them");
        }
    }

    /** Returns false if the application's group has nothing to read: there are only global tables, or unmatched patterns. */
    boolean hasInputForTasks() {
        return nodes(Source.class).anyMatch(source -> source.topicPattern() == null) || !matchingPatterns().isEmpty();
    }

    boolean hasPatterns() {
        return patterns().findAny().isPresent();
    }

    /** Returns the existing topics that the topology reads because they match one of its patterns. */
    List<String> matchingPatterns() {
        return patterns().flatMap(pattern -> ClusterView.topics().stream().filter(pattern.asMatchPredicate())).toList();
    }

    private Stream<Pattern> patterns() {
        return nodes(Source.class).map(Source::topicPattern).filter(Objects::nonNull);
    }

    private static List<String> inputsOf(Subtopology part) {
        return nodes(part, Source.class).map(Source::topicSet).filter(Objects::nonNull).flatMap(Set::stream).toList();
    }

    private <N> Stream<N> nodes(Class<N> kind) {
        return description.subtopologies().stream().flatMap(part -> nodes(part, kind));
    }

    private static <N> Stream<N> nodes(Subtopology part, Class<N> kind) {
        return part.nodes().stream().filter(kind::isInstance).map(kind::cast);
    }
}
