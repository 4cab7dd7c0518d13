package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("ListOffsets")
class SpecialTimesTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({"0, NONE", "-1, NONE", "-2, NONE", "-3, UNSUPPORTED_VERSION", "-100, UNSUPPORTED_VERSION"})
    @DisplayName("refuses the negative times that it doesn't know")
    void refusesUnknown(long timestamp, Errors expected) {
        var state = new State();
        var create = new CreateTopicsRequestData();
        create.topics().add(new CreatableTopic().setName("readings").setNumPartitions(1));
        state.topics().create(received(new CreateTopicsRequest(create, (short) 4)));
        var topic = new ListOffsetsTopic().setName("readings");
        topic.partitions().add(new ListOffsetsPartition().setTimestamp(timestamp));
        var request = ListOffsetsRequest.Builder.forReplica((short) 5, ListOffsetsRequest.CONSUMER_REPLICA_ID)
            .setTargetTimes(List.of(topic)).build();

        var response = new ReadRequests(state.topics(), state).listOffsets(received(request));

        assertThat(Errors.forCode(response.topics().get(0).partitions().get(0).errorCode())).isEqualTo(expected);
    }

    private static Request received(AbstractRequest request) {
        var header = new RequestHeader(request.apiKey(), request.version(), "test", 1);
        return Request.parse(Utils.toArray(request.serializeWithHeader(header)));
    }
}
