package ownbroker.checks.rules;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka also refuses the names "." and "..". They do no harm in the small broker, so your answer may go either way. */
@Tag("31")
@Tag("31-validate")
@DisplayName("Lab 31, step 3: Topics.validate")
class NewTopicTest extends Scenario {
    private static final Pattern UNPRINTABLE = Pattern.compile("\\p{Cc}");

    private final Map<String, Integer> existing = new TreeMap<>(Map.of("Doors", 1, "readings", 5));

    @Test
    @Order(1)
    @DisplayName("a new topic is accepted, right up to the limits")
    void accepted() {
        var why = "Nothing is wrong with this topic.";
        expectResult("alarms", 1, Errors.NONE, why);
        expectResult("Cold_room-7.b", 3, Errors.NONE, why);
        expectResult("readings-2", 1_000, Errors.NONE, why);
        expectResult("a", 1, Errors.NONE, why);
        expectResult("a".repeat(249), 1, Errors.NONE, why);
        Stream.of("7", "__offsets", ".hidden", "-", "a..b", "...", "log.")
            .forEach(name -> expectResult(name, 2, Errors.NONE, why));
        Stream.of(127, 128, 999).forEach(count -> expectResult("alarms", count, Errors.NONE, why));
    }

    @Test
    @Order(2)
    @DisplayName("a topic is created only once")
    void exists() {
        expectResult("readings", 5, Errors.TOPIC_ALREADY_EXISTS, "createOne would replace the topic, with all its records.");
        expectResult("Doors", 1, Errors.TOPIC_ALREADY_EXISTS, "createOne would replace the topic, with all its records.");
        Stream.of("read", "readings2", "my-readings", "Readings", "doors")
            .forEach(name -> expectResult(name, 1, Errors.NONE, "No topic has exactly this name."));
    }

    @Test
    @Order(3)
    @DisplayName("a name must be safe as a folder's name")
    void names() {
        var error = Errors.INVALID_TOPIC_EXCEPTION;
        expectResult("../up", 1, error, "As a path, this name leads into another folder.");
        expectResult("k\u00fchl", 1, error, "Only ASCII letters are stored alike on every file system.");
        Stream.of("cold room", "cold:room", "cold^room", "cold\\room", "alarms!")
            .forEach(name -> expectResult(name, 1, error, "One of these characters isn't allowed."));
        expectResult("", 1, error, "A topic needs a name.");
        Stream.of(250, 255, 30_000).forEach(length ->
            expectResult("a".repeat(length), 1, error, "The folder's name must have room for the partition's number, too."));
    }

    @Test
    @Order(4)
    @DisplayName("the number of partitions must be of use")
    void counts() {
        expectResult("alarms", 0, Errors.INVALID_PARTITIONS, "This topic could never hold a record.");
        expectResult("alarms", -2, Errors.INVALID_PARTITIONS, "This topic could never hold a record.");
        expectResult("alarms", 1_001, Errors.INVALID_PARTITIONS, "Without MAX_PARTITIONS, a typo could fill the heap.");
        Stream.of(65_537, Integer.MAX_VALUE, Integer.MIN_VALUE)
            .forEach(count -> expectResult("alarms", count, Errors.INVALID_PARTITIONS, "A client can send any int."));
    }

    @Test
    @Order(5)
    @DisplayName("each character is judged, wherever it stands")
    void characters() {
        var allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
        // The last three are an Arabic digit, the sign for Kelvin, and a letter whose lower byte is an A.
        IntStream.concat(IntStream.range(0, 256), IntStream.of(0x663, 0x212a, 0x141)).forEach(code -> {
            var isAllowed = allowed.indexOf(code) >= 0;
            Stream.of("a#b", "#ab", "ab#").forEach(form -> expectResult(form.replace('#', (char) code), 1,
                isAllowed ? Errors.NONE : Errors.INVALID_TOPIC_EXCEPTION,
                "The character with the code " + code + (isAllowed ? " is allowed." : " isn't allowed.")));
        });
    }

    @Test
    @Order(6)
    @DisplayName("a topic with two faults is refused for one of them")
    void twoFaults() {
        expectOneOf("readings", 0, Errors.TOPIC_ALREADY_EXISTS, Errors.INVALID_PARTITIONS);
        expectOneOf("readings", 1_001, Errors.TOPIC_ALREADY_EXISTS, Errors.INVALID_PARTITIONS);
        expectOneOf("../up", 0, Errors.INVALID_TOPIC_EXCEPTION, Errors.INVALID_PARTITIONS);
    }

    @Test
    @Order(7)
    @DisplayName("the very first topic is judged like any other")
    void firstTopic() {
        existing.clear();
        expectResult("readings", 1, Errors.NONE, "Nothing is wrong with this topic.");
        expectResult("../up", 1, Errors.INVALID_TOPIC_EXCEPTION, "As a path, this name leads into another folder.");
        expectResult("readings", 0, Errors.INVALID_PARTITIONS, "This topic could never hold a record.");
    }

    private void expectResult(String name, int count, Errors expected, String why) {
        expect("validate", expected, validate(name, count), why);
    }

    private void expectOneOf(String name, int count, Errors one, Errors other) {
        var error = validate(name, count);
        require(error == one || error == other, "validate: expected " + one + " or " + other + ", got " + error,
            "The error must name something that is wrong with this topic.");
    }

    private Object validate(String name, int count) {
        startOver();
        var before = List.copyOf(existing.keySet());
        tell("The topics so far are %s.", before);
        var shown = name.length() > 20 ? "a name of " + name.length() + " letters"
            : "the name \"" + UNPRINTABLE.matcher(name).replaceAll("?") + "\"";
        tell("A client asks for a topic with %s and the partition count %d.", shown, count);
        // A name from the network is a new string.
        var error = Yours.callStatic("Topics", "validate", new String(name), count, existing.keySet());
        expect("the topics afterwards", before, existing.keySet(), "This set is a view of the broker's real topics.");
        return error;
    }
}
