package minibroker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A proof of leadership")
class LeadershipProofTest {
    private static final TopicIdPartition TABLE = new TopicIdPartition(new Uuid(1, 1), 0, "table");
    private static final TopicIdPartition OTHER = new TopicIdPartition(new Uuid(2, 2), 0, "other");

    private final LeadershipProof proof = new LeadershipProof(new ReadBarrier(null, Runnable::run), _ -> true);

    @BeforeEach
    void leadBoth() {
        proof.leading(TABLE, 0);
        proof.leading(OTHER, 0);
    }

    @Test
    @DisplayName("fails only for the partition whose leadership has ended")
    void onlyThatPartition() {
        var arrival = proof.now();

        proof.gone(OTHER);

        assertThat(arrival.endedSince()).containsExactly(OTHER.topicPartition());
    }

    @Test
    @DisplayName("fails after a new epoch, even with the same leader, but only for the requests that arrived before it")
    void newEpoch() {
        var before = proof.now();
        proof.leading(TABLE, 2);
        var after = proof.now();

        proof.following(OTHER, 3, 1);

        assertThat(before.endedSince()).containsExactly(TABLE.topicPartition(), OTHER.topicPartition());
        assertThat(after.endedSince()).containsExactly(OTHER.topicPartition());
    }
}
