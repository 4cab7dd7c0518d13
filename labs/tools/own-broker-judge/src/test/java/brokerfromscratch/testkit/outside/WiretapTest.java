package brokerfromscratch.testkit.outside;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The wiretap")
class WiretapTest {
    private final Transcript transcript = new Transcript(new ResponseValidator(Map.of()));
    private final Wiretap wiretap = new Wiretap(1, transcript, () -> true);

    @Test
    @DisplayName("asks about flip if a Fetch response lacks the bytes of its records")
    void forgottenFlip() {
        ask(new FetchRequestData(), 11);
        answerFetch(MemoryRecords.readableRecords(ByteBuffer.allocate(80).put(new byte[80])), 11);

        assertThatThrownBy(transcript::watch).hasMessageContaining("flip").hasMessageNotContaining("version of its request");
    }

    @Test
    @DisplayName("blames the version if a Fetch response is written in another one")
    void otherVersion() {
        ask(new FetchRequestData(), 11);
        answerFetch(MemoryRecords.EMPTY, 4);

        assertThatThrownBy(transcript::watch).hasMessageContaining("version of its request").hasMessageNotContaining("flip");
    }

    @Test
    @DisplayName("explains the short header if the broker hangs up on ApiVersions in version 0")
    void closedOnOldHeader() {
        ask(new ApiVersionsRequestData(), 0);
        wiretap.closedByBroker();

        assertThatThrownBy(transcript::watch).hasMessageContaining("no tagged fields").hasMessageNotContaining("written yet");
    }

    private void ask(ApiMessage request, int version) {
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, Wiretap.CLIENT, 0);
        wiretap.fromClient(frame(RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version)));
    }

    private void answerFetch(MemoryRecords records, int version) {
        var topic = new FetchableTopicResponse().setTopic("t").setPartitions(List.of(new PartitionData().setRecords(records)));
        var response = new FetchResponseData().setResponses(List.of(topic));
        wiretap.fromBroker(frame(RequestUtils.serialize(new ResponseHeaderData(), (short) 0, response, (short) version)));
    }

    private static byte[] frame(ByteBuffer bytes) {
        return ByteBuffer.allocate(Integer.BYTES + bytes.remaining()).putInt(bytes.remaining()).put(bytes).array();
    }
}
