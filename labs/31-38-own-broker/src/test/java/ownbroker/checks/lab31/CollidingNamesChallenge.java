package ownbroker.checks.lab31;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.util.List;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

/** Only {@code ./lab check 31 --challenge} runs these checks. */
@OnBrokers(1)
@DisplayName("Lab 31, the challenge: A broker that refuses names that collide")
class CollidingNamesChallenge {
    @Test
    @DisplayName("refuses the second of two names that differ only in dots and underscores")
    void collision(Brokers brokers, Caller caller) {
        for (var pair : List.of(List.of("cold.room", "cold_room"), List.of("deck_1", "deck.1"), List.of("a.b_c", "a_b.c"))) {
            Topic.create(brokers, caller, pair.getFirst(), 1);
            caller.expectError("the error for " + pair.getLast(), caller.ask(Requests.createTopic(pair.getLast(), 1)),
                Errors.INVALID_TOPIC_EXCEPTION, "It would share its statistics with " + pair.getFirst() + ".");
        }
        var names = caller.succeed(Requests.metadata().setTopics(null), MetadataResponseData.class).topics().stream()
            .map(topic -> topic.name()).sorted().toList();
        caller.expect("all topics", names, List.of("a.b_c", "cold.room", "deck_1"), "A refused topic must not exist.");
    }

    @Test
    @DisplayName("treats all other names as before")
    void others(Brokers brokers, Caller caller) {
        List.of("cold.room", "cold-room", "coldxroom", "cold_rooms").forEach(name -> Topic.create(brokers, caller, name, 1));
        caller.expectError("the error for cold.room, the second time", caller.ask(Requests.createTopic("cold.room", 1)),
            Errors.TOPIC_ALREADY_EXISTS, "Many programs create their topics at every startup, and ignore only this error.");
    }
}
