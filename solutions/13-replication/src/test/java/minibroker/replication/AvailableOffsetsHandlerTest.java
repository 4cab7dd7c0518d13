package minibroker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.wire.ApiHandler;
import minibroker.wire.testkit.CapturedResponse;
import minibroker.wire.testkit.TestApiContext;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A new leader that does not know yet which records are committed")
class AvailableOffsetsHandlerTest {
    private static final long NOT_FOUND = ListOffsetsResponse.UNKNOWN_OFFSET;
    private static final MetadataImage IMAGE = MetadataImage.EMPTY.with(new TopicRecord("readings", Uuid.ONE_UUID))
            .with(new PartitionRecord(Uuid.ONE_UUID, 0, List.of(1, 2), List.of(1, 2), 1, 1, 0));

    private boolean isBehind = true;
    private MetadataImage image = IMAGE;
    private Runnable beforeResponse = () -> {};

    @Test
    @DisplayName("does not tell consumers where the log ends")
    void latest() {
        assertThat(ask(ListOffsetsRequest.LATEST_TIMESTAMP, 7, 97)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
        assertThat(ask(ListOffsetsRequest.LATEST_TIMESTAMP, 4, 97)).as("an old client").isEqualTo(Errors.LEADER_NOT_AVAILABLE);

        isBehind = false;
        assertThat(ask(ListOffsetsRequest.LATEST_TIMESTAMP, 7, 97)).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("returns the offsets of records that are certainly committed")
    void others() {
        assertThat(ask(ListOffsetsRequest.EARLIEST_TIMESTAMP, 7, 0)).isEqualTo(Errors.NONE);
        assertThat(ask(1_000, 7, 96)).isEqualTo(Errors.NONE);
        assertThat(ask(1_000, 7, NOT_FOUND)).as("it may be found later").isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("does not return an end that it has read before it caught up, in an earlier turn of the request")
    void catchesUpMeanwhile() {
        beforeResponse = () -> isBehind = false;
        assertThat(ask(ListOffsetsRequest.LATEST_TIMESTAMP, 7, 97)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);

        beforeResponse = () -> image = IMAGE.with(new PartitionRecord(Uuid.ONE_UUID, 0, List.of(1, 2), List.of(1, 2), 1, 2, 1));
        assertThat(ask(ListOffsetsRequest.LATEST_TIMESTAMP, 7, 97)).as("elected meanwhile")
                .isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
    }

    /** Asks for a timestamp, for which the log has this offset. */
    private Errors ask(long timestamp, int version, long offset) {
        var asked = new ListOffsetsPartition().setTimestamp(timestamp);
        var request = ListOffsetsRequest.Builder.forConsumer(true, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(List.of(new ListOffsetsTopic().setName("readings").setPartitions(List.of(asked))))
                .build((short) version);
        var found = new ListOffsetsTopicResponse().setName("readings")
                .setPartitions(List.of(new ListOffsetsPartitionResponse().setOffset(offset)));
        ApiHandler listOffsets = (context, body, responder) -> {
            beforeResponse.run();
            responder.reply(new ListOffsetsResponse(new ListOffsetsResponseData().setTopics(List.of(found))));
        };
        var response = new CapturedResponse();
        new AvailableOffsetsHandler(() -> image, partition -> isBehind, listOffsets)
                .handle(TestApiContext.of(ApiKeys.LIST_OFFSETS, version), request, response);
        return Errors.forCode(response.<ListOffsetsResponse>response().topics().get(0).partitions().get(0).errorCode());
    }
}
