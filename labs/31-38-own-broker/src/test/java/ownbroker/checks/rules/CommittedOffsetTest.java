package ownbroker.checks.rules;

import java.io.IOException;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("34")
@Tag("34-fetch-one")
@DisplayName("Lab 34, step 1: Offsets.fetchOne")
class CommittedOffsetTest extends Scenario {
    private Yours offsets;

    @BeforeEach
    void start() {
        Yours.need("Offsets", "fetchOne");
    }

    @Test
    @Order(1)
    @DisplayName("a group continues where it has committed, and gets its string back")
    void continues() {
        createTopic();
        commit(0, 7, "hello");
        commit(1, 0, "");
        var why = "A consumer commits the offset that it wants to read next.";
        var result = fetch("monitors", 0);
        expect("committedOffset", 7, result.committedOffset(), why);
        expect("metadata", "hello", result.metadata(), "A program keeps its own notes in this string.");
        tell("Its consumer restarts without another commit.");
        expect("committedOffset", 7, fetch("monitors", 0).committedOffset(), "Reading an offset doesn't change it.");
        expect("committedOffset", 0, fetch("monitors", 1).committedOffset(), why);
    }

    @Test
    @Order(2)
    @DisplayName("without a commit, the consumer decides where to begin")
    void newGroup() {
        createTopic();
        commit(0, 7, "hello");
        var why = "Any real offset would overrule the consumer's auto.offset.reset.";
        expect("committedOffset", -1, fetch("billing", 0).committedOffset(), why);
        expect("committedOffset", -1, fetch("monitors", 1).committedOffset(), why);
    }

    @Test
    @Order(3)
    @DisplayName("each result names its partition")
    void partition() {
        createTopic();
        commit(2, 7, "hello");
        var why = "A response has many results, and this field tells the consumer which partition each is for.";
        expect("partitionIndex", 2, fetch("monitors", 2).partitionIndex(), why);
        expect("partitionIndex", 1, fetch("billing", 1).partitionIndex(), why);
    }

    @Test
    @Order(4)
    @DisplayName("each group gets its own last commit, in generated situations")
    void generated() throws IOException {
        new OffsetSituations(this).fetchOne();
    }

    private void createTopic() {
        var topics = Yours.create("Topics");
        var error = topics.call("createOne", new CreatableTopic().setName("readings").setNumPartitions(3), false);
        expect("creating readings with 3 partitions", Errors.NONE, error, "Look at Topics.validate first.");
        offsets = Yours.create("Offsets", topics);
    }

    private void commit(int partition, long offset, String note) {
        tell("The group monitors commits %d for readings-%d, with the string \"%s\".", offset, partition, note);
        offsets.call("commitOne", key("monitors", partition), new OffsetCommitRequestPartition()
            .setPartitionIndex(partition).setCommittedOffset(offset).setCommittedMetadata(note));
    }

    private OffsetFetchResponsePartition fetch(String group, int partition) {
        tell("The group %s asks where to begin in readings-%d.", group, partition);
        var result = (OffsetFetchResponsePartition) offsets.call("fetchOne", key(group, partition));
        require(result != null, "fetchOne returned null", "Each partition of the request needs a result.");
        expect("errorCode", Errors.NONE, Errors.forCode(result.errorCode()), "Asking is not an error, even without a commit.");
        return result;
    }

    private static Yours key(String group, int partition) {
        return Yours.create("Offsets$Key", group, "readings", partition);
    }
}
