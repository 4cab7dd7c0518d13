package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static ownbroker.Requests.received;

import java.util.List;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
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
        state.topics().create(received(Requests.createTopic()));
        var topic = new ListOffsetsTopic().setName("readings");
        topic.partitions().add(new ListOffsetsPartition().setTimestamp(timestamp));
        var request = ListOffsetsRequest.Builder.forReplica((short) 5, ListOffsetsRequest.CONSUMER_REPLICA_ID)
            .setTargetTimes(List.of(topic)).build();

        var response = new ReadRequests(state.topics(), state).listOffsets(received(request.data()));

        assertThat(Errors.forCode(response.topics().get(0).partitions().get(0).errorCode())).isEqualTo(expected);
    }
}
