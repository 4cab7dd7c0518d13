package ownbroker.checks.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import ownbroker.checks.rules.LongPollPlay.Event;

/** The decisions about the size of a Fetch response and about its time, with values around their limits. */
final class FetchSituations extends Situations {
    private static final int MAX_FETCH_BYTES = 8 * 1024 * 1024;
    private static final int SMALLEST_BATCH = 68;
    private static final int PARTITIONS_TOLD = 8;

    FetchSituations(Scenario test) {
        super(test);
    }

    void maySend() throws IOException {
        generate(600, () -> {
            var atLeastOne = dice.oneIn(2);
            var next = anyBatchSize();
            var used = dice.oneIn(2) ? 0 : Math.min(anyBatchSize(), MAX_FETCH_BYTES / 2);
            var max = dice.oneOf(used + next - 1, used + next, used + next + 1, next, used, 0, 100, -anyBatchSize(), 1 << 20,
                MAX_FETCH_BYTES);
            // Only the response's first batch can have gone beyond the limit, and only that makes another one negative.
            max = Math.min(MAX_FETCH_BYTES, atLeastOne ? Math.max(0, max) : used > 0 ? Math.max(used, max) : max);
            tell("The partitions before this one have added %s to the response.", atLeastOne ? "nothing" : "records");
            tell("This one has used %d of its %d bytes, and its next batch has %d.", used, max, next);
            var fits = used + next <= max;
            var isFirst = atLeastOne && used == 0;
            expect("maySend", fits || isFirst, Yours.callStatic("Partition", "maySend", next, used, max, atLeastOne),
                fits ? "The consumer has room for it."
                    : isFirst ? "With an empty response, the consumer would ask for the same offset forever."
                    : "The consumer has no room for it, and makes progress without it.");
        });
    }

    private int anyBatchSize() {
        return dice.laterOneIn(3) ? dice.oneOf(16_384, 70_000, 1_048_588, 9_000_000, 50_000_000)
            : dice.oneOf(SMALLEST_BATCH, 100, 500, 1_000);
    }

    void isEnough() throws IOException {
        var usual = List.of(Batches.plain(0, 1, 0), Batches.plain(40, 3, 20), Batches.plain(7, 1, 1_000));
        var large = List.of(Batches.plain(0, 100, 700), Batches.plain(900, 1, 600_000));
        generate(400, () -> {
            var response = new FetchResponseData();
            var hasError = dice.oneIn(4);
            for (int left = dice.size(1, 4); left > 0; left--) {
                var hasLarge = dice.laterOneIn(6);
                response.responses().add(anyTopic("topic-" + left, hasLarge ? large : usual, !hasLarge && dice.laterOneIn(15)));
            }
            if (hasError) {
                var error = dice.oneOf(List.of(Errors.OFFSET_OUT_OF_RANGE, Errors.UNKNOWN_TOPIC_OR_PARTITION));
                var partitions = dice.oneOf(response.responses()).partitions();
                partitions.get(dice.edgeOr(0, partitions.size() - 1)).setErrorCode(error.code()).setRecords(MemoryRecords.EMPTY);
            }
            ask(response, hasError);
        });
    }

    /** No partition has more records than it sends, so the response is never full. */
    private FetchableTopicResponse anyTopic(String name, List<MemoryRecords> choices, boolean hasMany) {
        var topic = new FetchableTopicResponse().setTopic(name);
        var isQuiet = dice.oneIn(4);
        for (int index = 0, count = hasMany ? 130 : dice.size(1, 3); index < count; index++) {
            var records = isQuiet || dice.oneIn(3) ? MemoryRecords.EMPTY : dice.oneOf(choices);
            var end = records.sizeInBytes() == 0 ? dice.oneOf(0, 5_000) : Batches.viewOf(records).nextOffset();
            topic.partitions().add(new PartitionData().setPartitionIndex(index).setLogStartOffset(0).setHighWatermark(end)
                .setLastStableOffset(end).setRecords(records));
        }
        return topic;
    }

    private void ask(FetchResponseData response, boolean hasError) {
        var before = partitionsOf(response);
        var bytes = before.stream().mapToInt(FetchResponse::recordsSize).sum();
        var minBytes = Math.max(0, dice.oneOf(0, 1, bytes - 1, bytes, bytes + 1, bytes + 1, bytes + 50, bytes / 2, 1 << 20));
        tell("A Fetch has minBytes %d.", minBytes);
        for (var topic : response.responses()) {
            tell("A topic's partitions have %s%s.", topic.partitions().stream().limit(PARTITIONS_TOLD)
                .map(WaitingFetchTest::inWords).toList(), topic.partitions().size() > PARTITIONS_TOLD ? ", and so on" : "");
        }
        expect("isEnough", hasError || bytes >= minBytes, Yours.callStatic("ReadRequests", "isEnough", response, minBytes),
            hasError ? "A partition has an error. Waiting can't help, and the consumer has to act."
                : "The response has " + bytes + " bytes in all.");
        expect("the number of partitions in the response", before.size(), partitionsOf(response).size(),
            "This very response goes to the consumer.");
    }

    /** Nothing happens in the last moments of a wait, when both a response with it and one without it are right. */
    void fetch() throws IOException {
        generate(150, () -> {
            var maxWaitMs = dice.laterOneIn(3) ? dice.oneOf(0, 1, 30, 60_000, 600_000) : dice.oneOf(100, 500, 2_000);
            var minBytes = Math.max(0, dice.size(0, 4) * LongPollPlay.BATCH_BYTES + dice.oneOf(-1, 0, 1, 1));
            var play = new LongPollPlay(test, minBytes, maxWaitMs).withStored(dice.oneOf(0, 0, 0, 1, 3));
            if (dice.laterOneIn(3)) {
                play.withRoomFor(dice.between(1, 3));
            }
            for (int left = maxWaitMs < 30 ? 0 : dice.size(0, 8); left > 0; left--) {
                play.at(dice.edgeOr(1, maxWaitMs - 10), dice.laterOneIn(10) ? Event.DELETION
                    : dice.oneOf(List.of(Event.READING, Event.OTHER_TOPIC, Event.NO_REASON)));
            }
            play.play();
        });
    }

    private static List<PartitionData> partitionsOf(FetchResponseData response) {
        var all = new ArrayList<PartitionData>();
        response.responses().forEach(topic -> all.addAll(topic.partitions()));
        return all;
    }
}
