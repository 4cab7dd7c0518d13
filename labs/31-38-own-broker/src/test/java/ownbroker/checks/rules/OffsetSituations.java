package ownbroker.checks.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.protocol.Errors;

/** Lets several groups commit and ask in several topics. */
final class OffsetSituations extends Situations {
    private static final List<String> GROUPS = List.of("monitors", "billing", "monitors-2");
    private static final List<String> TOPICS = List.of("readings", "alarms");
    private static final List<Long> OFFSETS = List.of(0L, 1L, 7L, 300L, 5_000_000_000L);
    private static final List<String> NOTES = Arrays.asList("", "hello", " Two words ", "x".repeat(300), null);
    private static final String UNKNOWN_TOPIC = "not-created-yet";
    private static final int PARTITIONS = 200;

    private final Map<Key, OffsetCommitRequestPartition> committed = new HashMap<>();
    private Yours offsets;

    private record Key(String group, String topic, int partition) {
        /** Has new strings, like those from the network. */
        Yours yours() {
            return Yours.create("Offsets$Key", new String(group), new String(topic), partition);
        }
    }

    OffsetSituations(Scenario test) {
        super(test);
    }

    void fetchOne() throws IOException {
        var topics = Yours.create("Topics");
        TOPICS.forEach(name -> topics.call("createOne", new CreatableTopic().setName(name).setNumPartitions(PARTITIONS), false));
        expect("the partitions of a new topic", PARTITIONS, topics.call("partitionCount", "alarms"), "Look at validate first.");
        generate(200, () -> {
            offsets = Yours.create("Offsets", topics);
            committed.clear();
            for (int left = dice.size(2, 16); left > 0; left--) {
                if (dice.oneIn(2)) {
                    commit(anyKey());
                } else {
                    fetch(List.of(anyKey(), dice.laterOneIn(8) ? new Key("monitors", UNKNOWN_TOPIC, 1) : anyKey()));
                }
            }
        });
    }

    private Key anyKey() {
        var group = GROUPS.get(dice.oneIn(2) ? 0 : dice.size(0, 2));
        return new Key(group, TOPICS.get(dice.oneOf(0, 0, 1)), dice.laterOneIn(4) ? PARTITIONS - 1 : dice.oneOf(0, 1));
    }

    private void commit(Key key) {
        var offset = new OffsetCommitRequestPartition().setPartitionIndex(key.partition()).setCommittedOffset(dice.oneOf(OFFSETS))
            .setCommittedMetadata(dice.oneOf(NOTES));
        var note = offset.committedMetadata();
        tell("The group %s commits %d for %s-%d, with %s.", key.group(), offset.committedOffset(), key.topic(), key.partition(),
            note == null ? "null for the string" : "a string of " + note.length() + " letters");
        committed.put(key, offset.duplicate());
        offsets.call("commitOne", key.yours(), offset);
    }

    /** All results are collected before any is read, as for a response. */
    private void fetch(List<Key> keys) {
        var results = new ArrayList<OffsetFetchResponsePartition>();
        for (var key : keys) {
            tell("The group %s asks where to begin in %s-%d.", key.group(), key.topic(), key.partition());
            results.add((OffsetFetchResponsePartition) offsets.call("fetchOne", key.yours()));
        }
        for (int index = 0; index < keys.size(); index++) {
            expectResult(index == 0 ? "the first result" : "the second result", keys.get(index), results.get(index));
        }
        expect("the number of stored offsets", committed.size(), offsets.read("committed", Map.class).size(),
            "Only State.apply may change the offsets, or a restart would change them back.");
    }

    private void expectResult(String which, Key key, OffsetFetchResponsePartition result) {
        if (result == null) {
            fail(which + " is null", "Each partition of the request needs a result.");
        }
        var last = committed.get(key);
        expect(which + "'s partitionIndex", key.partition(), result.partitionIndex(), "This field tells the results apart.");
        var error = Errors.forCode(result.errorCode());
        if (key.topic().equals(UNKNOWN_TOPIC) && error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            return;
        }
        expect(which + "'s errorCode", Errors.NONE, error, "Asking is not an error.");
        expect(which + "'s committedOffset", last == null ? -1L : last.committedOffset(), result.committedOffset(),
            last == null ? "This group has committed nothing here, and any real offset would overrule its auto.offset.reset."
                : "The group must continue exactly at its last commit for this partition.");
        // Clients treat null like an empty string.
        expect(which + "'s metadata", last == null ? "" : Objects.toString(last.committedMetadata(), ""),
            Objects.toString(result.metadata(), ""), "A program keeps its own notes in this string.");
    }
}
