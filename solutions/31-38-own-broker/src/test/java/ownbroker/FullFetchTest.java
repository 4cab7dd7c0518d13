package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("A Fetch with fewer than minBytes")
@Timeout(60)
class FullFetchTest {
    private static final int HOUR_MS = 3_600_000;
    private static final int NO_LIMIT = 1_000_000;
    private static final int BATCH_BYTES = batch().sizeInBytes();

    private final State state = new State();

    @BeforeEach
    void twoPartitionsWithTwoBatches() {
        var data = new CreateTopicsRequestData();
        data.topics().add(new CreatableTopic().setName("readings").setNumPartitions(2));
        state.topics().create(new Request(null, new CreateTopicsRequest(data, (short) 4), null));
        List.of(0, 0, 1, 1).forEach(index -> state.topics().partition("readings", index).append(batch()));
    }

    @Test
    @DisplayName("doesn't wait if a partition's limit keeps a batch out")
    void partitionLimit() {
        assertThat(fetchBatches(2 * BATCH_BYTES - 1, NO_LIMIT, HOUR_MS)).containsExactly(1, 1);
    }

    @Test
    @DisplayName("doesn't wait if the response's limit keeps a whole partition out")
    void responseLimit() {
        assertThat(fetchBatches(NO_LIMIT, 2 * BATCH_BYTES + 1, HOUR_MS)).containsExactly(2, 0);
    }

    @Test
    @DisplayName("waits if it has all records")
    void caughtUp() {
        var beganMs = State.nowMs();

        assertThat(fetchBatches(NO_LIMIT, NO_LIMIT, 200)).containsExactly(2, 2);
        assertThat(State.nowMs() - beganMs).isGreaterThanOrEqualTo(200);
    }

    /** Returns the number of batches from each partition. */
    private List<Integer> fetchBatches(int partitionMaxBytes, int maxBytes, int maxWaitMs) {
        var partitions = IntStream.range(0, 2)
            .mapToObj(index -> new FetchPartition().setPartition(index).setPartitionMaxBytes(partitionMaxBytes)).toList();
        var data = new FetchRequestData().setMinBytes(NO_LIMIT).setMaxBytes(maxBytes).setMaxWaitMs(maxWaitMs)
            .setTopics(List.of(new FetchTopic().setTopic("readings").setPartitions(partitions)));
        var request = new Request(null, new FetchRequest(data, (short) 11), null);
        synchronized (state) {
            return new ReadRequests(state.topics(), state).fetch(request).responses().get(0).partitions().stream()
                .map(each -> FetchResponse.recordsSize(each) / BATCH_BYTES).toList();
        }
    }

    private static MemoryRecords batch() {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[500]), new SimpleRecord(new byte[500]));
    }
}
