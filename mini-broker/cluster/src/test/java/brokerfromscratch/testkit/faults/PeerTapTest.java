package brokerfromscratch.testkit.faults;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.Frames;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.VoteRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A trace of the messages between brokers")
class PeerTapTest {
    @Test
    @DisplayName("shows a Vote of an election, but not one that only asks for the epoch")
    void showsOnlyElections() throws InterruptedException {
        assertThat(observed("quorum-2-votes", 5)).hasSize(1);
        assertThat(observed("quorum-2-reads", 0)).isEmpty();
    }

    private static List<Call> observed(String clientId, int epoch) throws InterruptedException {
        var calls = new ArrayList<Call>();
        var observer = new Observer() {
            @Override
            public void request(Call call) {
                calls.add(call);
            }
        };
        var vote = new VoteRequest.Builder(
            VoteRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION, "cluster", epoch, 2, 0, 0, true)).build();
        var frame = Frames.of(vote.serializeWithHeader(new RequestHeader(ApiKeys.VOTE, vote.version(), clientId, 1)));

        new PeerTap(1, sender -> false, List.of(observer)).passToBroker(frame, (bytes, delay) -> {});
        return calls;
    }
}
