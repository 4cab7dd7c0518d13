package wordcount;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.StreamDriver;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Count words")
class CountCheck {
    private static final Map<String, Integer> COUNTS = Map.of("to", 2, "be", 2, "or", 1, "not", 2, "me", 1);

    private final StreamDriver driver = new StreamDriver("word-count", WordCountTopology.create());

    @AfterEach
    void close() {
        driver.close();
    }

    @Test
    @DisplayName("each word is counted, in one line and over several lines")
    @Must("count-words")
    void countsWords() {
        send("to be or not to be", "not me");
        driver.keys(WordCountApplication.OUTPUT)
            .ifNothing("Kafka Streams skips a record whose key is null when it counts, and our lines have no key. "
                + "Group the words by the word itself.")
            .ifWrongKey("The key of each record in the output is one word.")
            .toHaveKeys(COUNTS.keySet(), "Each word of each line is a key, and nothing else is.");
    }

    @Test
    @DisplayName("the output has the word as a String and the count as a Long")
    @Must("count-types")
    void hasTypes() {
        send("to be or not to be", "not me");
        driver.longs(WordCountApplication.OUTPUT)
            .toEndWith(COUNTS, "The newest record of a word has its count in all lines so far.");
    }

    @Test
    @DisplayName("the counts are in a store with the name counts-store")
    @Must("count-store")
    void hasStore() {
        send("to be or not to be");
        var stores = driver.stores();
        expect("names of the stores", stores).toSatisfy(stores.contains(WordCountApplication.STORE), "[counts-store]",
            "Without a name, the store gets a number that changes when the topology changes, and its old counts are lost. "
                + "count(...) takes a Materialized with the name.");
    }

    @Test
    @DisplayName("the counts survive the program: they are only in the store, and the store has a changelog")
    @Must("count-store")
    void survives() {
        var program = WordCountTopology.create();
        for (int start = 1; start <= 2; start++) {
            try (var instance = new StreamDriver("word-count", program)) {
                instance.send(WordCountApplication.INPUT, null, "storm", Instant.EPOCH);
                expect("the counts after one \"storm\" in start " + start + ", with an empty store",
                    instance.longs(WordCountApplication.OUTPUT).newest()).ifGot(Map.of("storm", "2"), "you count in a variable "
                        + "of your own. Only the store moves to another instance.").toBe(Map.of("storm", "1"));
            }
        }
        StreamDriver.expectChangelogs(program);
    }

    @Test
    @DisplayName("upper case, punctuation and empty lines make no words of their own")
    @Review
    void usesWords() {
        send("Été! \"Storm\" -- storm?", "", " ");
        var advice = "WordCountApplication.words(line) does this already.";
        driver.longs(WordCountApplication.OUTPUT).ifWrongKey(advice).toEndWith(Map.of("été", 1, "storm", 2), advice);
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
