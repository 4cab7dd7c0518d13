package wordcount;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.check.Expect.judging;
import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.StreamDriver;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.streams.TopologyDescription;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Step 1: Count words")
class CountCheck {
    private static final Map<String, Integer> COUNTS = Map.of("to", 2, "be", 2, "or", 1, "not", 2, "me", 1);
    private static final String LINES = "The lines were \"to be or not to be\" and \"not me\", both with the key null. ";

    private final StreamDriver driver = new StreamDriver("word-count", WordCountTopology.create());

    @AfterEach
    void close() {
        driver.close();
    }

    @Test
    @DisplayName("each word is counted, in one line and over several lines")
    @Must("count-words")
    void countsWords() {
        try {
            send("to be or not to be", "not me");
        } catch (CheckFailure failure) {
            var lacksSerde = Stream.of(failure.getExpected(), failure.getActual())
                    .allMatch(type -> type.getStringRepresentation().startsWith("java.lang."));
            judging(lacksSerde ? "count-types" : "count-words", () -> {
                throw failure;
            });
        }
        var output = driver.keys(WordCountApplication.OUTPUT);
        if (output.lines().isEmpty()) {
            driver.send(WordCountApplication.INPUT, "ship-1", "to be", Instant.EPOCH);
            var hasResultsWithKey = !driver.keys(WordCountApplication.OUTPUT).lines().isEmpty();
            output.ifSo(any -> hasResultsWithKey, "you group by the key of the line. Kafka Streams skips a record whose key is "
                + "null when it counts.");
        }
        output.toHaveKeys(COUNTS.keySet(), LINES + "Each word is a key, and nothing else is.");
    }

    @Test
    @DisplayName("the output has the word as a String and the count as a Long")
    @Must("count-types")
    void hasTypes() {
        send("to be or not to be", "not me");
        var counts = driver.longs(WordCountApplication.OUTPUT);
        judging("count-words", () ->
            counts.toEndWith(COUNTS, LINES + "The newest record of a word has its count in all lines so far."));
    }

    @Test
    @DisplayName("the counts are in a store named counts-store")
    @Must("count-store")
    void hasStore() {
        send("to be or not to be");
        var stores = driver.stores();
        expect("names of the stores", stores).toSatisfy(stores.contains(WordCountApplication.STORE), "[counts-store]",
            "Without a name, the store gets a number that changes when the topology changes, and its old counts are lost. "
                + "A Materialized gives a store its name.");
    }

    @Test
    @DisplayName("the counts survive the program: they are only in the store, and the store has a changelog")
    @Must("count-store")
    void survives() {
        var program = WordCountTopology.create();
        for (int start = 1; start <= 2; start++) {
            try (var instance = new StreamDriver("word-count", program)) {
                instance.send(WordCountApplication.INPUT, null, "storm", Instant.EPOCH);
                expect("the counts after one \"storm\" in start " + start,
                    instance.longs(WordCountApplication.OUTPUT).newest())
                    .ifSo(start == 2 && instance.longs(WordCountApplication.OUTPUT).lines().equals(List.of("storm = 2")),
                        "you count in a variable of your own. Only the store moves to another instance.")
                    .toBe(Map.of("storm", "1"), "The same topology starts twice, each time with an empty store and this line.");
            }
        }
        StreamDriver.expectChangelogs(program);
    }

    @Test
    @DisplayName("the store has room for any number of words")
    @Must("count-store")
    void hasNoLimit() {
        driver.expectNoLimits();
    }

    @Test
    @DisplayName("upper case, punctuation and empty lines do not create extra words")
    @Must("count-words")
    void usesWords() {
        send("Été! 'Storm' -- storm?", "", " ");
        driver.longs(WordCountApplication.OUTPUT).toEndWith(Map.of("été", 1, "storm", 2), "The lines were \"Été! 'Storm' -- "
            + "storm?\", an empty one, and a space. WordCountApplication.words(line) defines what their words are.");
    }

    @Test
    @DisplayName("the words pass through a repartition topic before they are counted")
    @Must("count-words")
    void bringsWordsTogether() {
        for (var part : WordCountTopology.create().describe().subtopologies()) {
            var readsLines = part.nodes().stream().anyMatch(node -> node instanceof TopologyDescription.Source source
                && source.topicSet() != null && source.topicSet().contains(WordCountApplication.INPUT));
            var counts = part.nodes().stream().anyMatch(node -> node instanceof TopologyDescription.Processor step
                && step.stores().contains(WordCountApplication.STORE));
            expect("topics between the lines and the store", readsLines && counts ? "none" : "one").toBe("one",
                "Each partition of the input would have its own count of a word. Kafka Streams adds a repartition topic if a "
                    + "new key is set before the records are grouped, as groupBy does.");
        }
        driver.send(WordCountApplication.INPUT, "ship-1", "storm", Instant.EPOCH);
        driver.send(WordCountApplication.INPUT, "ship-2", "Storm!", Instant.EPOCH);
        driver.longs(WordCountApplication.OUTPUT).toEndWith(Map.of("storm", 2), "ship-1 and ship-2 have each sent this word.");
        var keys = driver.topics().stream()
            .filter(topic -> !topic.equals(WordCountApplication.OUTPUT) && !topic.endsWith("-changelog"))
            .map(topic -> driver.bytes(topic).stream().map(record -> record.key == null ? null : new String(record.key, UTF_8))
                .toList()).toList();
        expect("the keys in the topics between the lines and the store", keys).toSatisfy(
            keys.stream().anyMatch(ofTopic -> !ofTopic.contains(null) && Set.copyOf(ofTopic).size() == 1), "[[storm, storm]]",
            "ship-1 has sent \"storm\", and ship-2 \"Storm!\". Only records with the same key are sure to reach one instance.");
    }

    private void send(String... lines) {
        for (var line : lines) {
            driver.send(WordCountApplication.INPUT, null, line, Instant.EPOCH);
        }
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(CountCalls.class, 2);
    }
}
