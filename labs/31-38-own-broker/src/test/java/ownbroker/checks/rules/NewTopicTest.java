package ownbroker.checks.rules;

import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("31")
@Tag("31-validate")
@DisplayName("Lab 31, step 3: Topics.validate")
class NewTopicTest extends Scenario {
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
    }

    @Test
    @Order(2)
    @DisplayName("a topic is created only once")
    void exists() {
        expectResult("readings", 5, Errors.TOPIC_ALREADY_EXISTS, "createOne would replace the topic, with all its records.");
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
        expectResult("a".repeat(250), 1, error, "The folder's name must have room for the partition's number, too.");
    }

    @Test
    @Order(4)
    @DisplayName("the number of partitions must be of use")
    void counts() {
        expectResult("alarms", 0, Errors.INVALID_PARTITIONS, "This topic could never hold a record.");
        expectResult("alarms", -2, Errors.INVALID_PARTITIONS, "This topic could never hold a record.");
        expectResult("alarms", 1_001, Errors.INVALID_PARTITIONS, "Without MAX_PARTITIONS, a typo could fill the heap.");
    }

    private void expectResult(String name, int count, Errors expected, String why) {
        startOver();
        tell("The topic readings exists.");
        var shown = name.length() > 20 ? "a name of " + name.length() + " letters" : "the name \"" + name + "\"";
        tell("A client asks for a topic with %s and the partition count %d.", shown, count);
        expect("validate", expected, Yours.callStatic("Topics", "validate", name, count, Set.of("readings")), why);
    }
}
