package brokerfromscratch.testkit.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.VoteRequest;
import org.apache.kafka.common.requests.VoteResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Messages between brokers")
class ConversationTest {
    private static final TopicPartition METADATA = new TopicPartition("__cluster_metadata", 0);

    private final List<String> lines = new ArrayList<>();
    private final Map<Integer, byte[]> frames = new HashMap<>();

    @Test
    @DisplayName("are shown with the fields that matter")
    void vote() {
        var request = new VoteRequest.Builder(VoteRequest.singletonRequest(METADATA, "cluster", 5, 2, 4, 87, false)).build();
        ask("n2", request, 1);
        answer(request, new VoteResponseData.PartitionData().setLeaderEpoch(5).setLeaderId(-1).setVoteGranted(true));

        assertThat(shown()).containsExactly("n2: VOTE for 2 in epoch 5", "n1: yes, epoch 5");
    }

    @Test
    @DisplayName("don't look like an election if they only ask for the epoch")
    void questionForAnAdminRequest() {
        var request = new VoteRequest.Builder(VoteRequest.singletonRequest(METADATA, "cluster", 0, 2, 0, 0, true)).build();
        send("n2", "10.0.0.2:50000-10.0.0.1:9093-7",
            request.serializeWithHeader(new RequestHeader(ApiKeys.VOTE, request.version(), "quorum-2-reads", 1)));
        answer(request, new VoteResponseData.PartitionData().setLeaderEpoch(5).setLeaderId(3));

        assertThat(shown()).containsExactly("n2: which epoch? (for an admin request)", "n1: epoch 5, 3 leads");
    }

    private void answer(VoteRequest request, VoteResponseData.PartitionData answer) {
        var response = new VoteResponse(new VoteResponseData().setTopics(List.of(new VoteResponseData.TopicData()
            .setTopicName("__cluster_metadata").setPartitions(List.of(answer)))));
        var header = new RequestHeader(ApiKeys.VOTE, request.version(), "n2", 1).toResponseHeader();
        send("n1", "10.0.0.1:9093-10.0.0.2:50000-8", RequestUtils.serialize(header.data(),
            header.headerVersion(), response.data(), request.version()));
    }

    @Test
    @DisplayName("are shown once if they are repeated, and again after something has happened")
    void repetitions() {
        for (int i = 0; i < 4; i++) {
            ask("n2", fetch(12), i);
        }
        lines.add("5.000000 ms  n1  kill     ");
        ask("n2", fetch(13), 4);
        lines.add("6.000000 ms  n2  append  log.segment  87");

        assertThat(shown()).containsExactly("n2: FETCH readings-0 from 12", "n2: FETCH as before (3 times)", "n1: kill",
            "n2: FETCH readings-0 from 13");
    }

    @Test
    @DisplayName("can be reported by a story that has no network")
    void withoutFrames() {
        var stage = new SimulatedStage(1, true);
        stage.message("n1", "n2", "vote for %d", 1);

        var line = Conversation.of(stage.simulation().trace());
        assertThat(line).extracting(TraceLine::receiver, TraceLine::inWords).containsExactly(
            tuple("n2", "vote for 1"));
        assertThat(new SequenceDiagram(line).svg()).containsOnlyOnce("<line ").contains(">n2</text>");
    }

    private static FetchRequest fetch(long offset) {
        var topic = new FetchTopic().setTopic("readings").setPartitions(List.of(new FetchPartition().setFetchOffset(offset)));
        return new FetchRequest(new FetchRequestData().setTopics(List.of(topic)), (short) 12);
    }

    private void ask(String node, AbstractRequest request, int correlationId) {
        send(node, "10.0.0.2:50000-10.0.0.1:9093-7",
            request.serializeWithHeader(new RequestHeader(request.apiKey(), request.version(), node, correlationId)));
    }

    private void send(String node, String connection, ByteBuffer frame) {
        var bytes = new byte[frame.remaining()];
        frame.get(bytes);
        frames.put(lines.size(), bytes);
        lines.add("1.000000 ms  %s  send  %s  %d  crc 0a1b2c3d".formatted(node, connection, bytes.length));
    }

    private List<String> shown() {
        return Conversation.of(lines, frames).stream().map(line -> line.node() + ": " + line.inWords()).toList();
    }
}
