package minibroker.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import minibroker.fetch.FetchRequestView;
import minibroker.fetch.FetchRole;
import minibroker.log.AppendOrigin;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.produce.Partitions;
import minibroker.record.BatchBuilder;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Two brokers that compare their logs")
class EpochComparisonTest {
    private static final TopicIdPartition READINGS = new TopicIdPartition(Uuid.ONE_UUID, 0, "readings");

    private final EpochComparison epochs = new EpochComparison();
    private PartitionLog log;

    /** | epoch 1: 0 .. 9 | epoch 3: 10 .. 29 | in batches of ten. */
    @BeforeEach
    void fill() throws IOException {
        var node = new Simulation(1).addNode("broker");
        node.boot(self -> {});
        var logs = LogDirectory.open(node.env(), node.loop(), LogDirectorySettings.defaults(1), epochs);
        var partitions = new Partitions(logs, topic -> LogSettings.DEFAULT, log -> {});
        epochs.begin(partitions);
        partitions.leading(READINGS, 5);
        log = partitions.find(READINGS).orElseThrow().log();
        for (var epoch : List.of(1, 3, 3)) {
            var batch = BatchBuilder.startingAt(0);
            for (int i = 0; i < 10; i++) {
                batch.append(0, null, new byte[1]);
            }
            log.append(batch.build(), AppendOrigin.COORDINATOR, epoch, 0);
        }
    }

    private static FetchRequestView follower(long fetchOffset, int lastEpoch) {
        return new FetchRequestView(READINGS, FetchRole.FOLLOWER, 2, fetchOffset, 5, lastEpoch, 30);
    }

    private void assertDiverges(FetchRequestView request, int epoch, long endOffset) {
        assertThat(epochs.parted(request)).isTrue();
        var answer = new PartitionData();
        epochs.annotate(request, answer);
        assertThat(answer.divergingEpoch().epoch()).isEqualTo(epoch);
        assertThat(answer.divergingEpoch().endOffset()).isEqualTo(endOffset);
    }

    @Test
    @DisplayName("continue if the follower's last record is the leader's record at that offset")
    void equal() {
        assertThat(epochs.parted(follower(10, 1))).isFalse();
        assertThat(epochs.parted(follower(20, 3))).isFalse();
        assertThat(epochs.parted(follower(0, -1))).as("an empty log").isFalse();
    }

    @Test
    @DisplayName("find where the follower has records that the leader never had")
    void diverging() {
        assertDiverges(follower(15, 1), 1, 10);
        assertDiverges(follower(15, 2), 1, 10);
        assertDiverges(follower(35, 3), 3, 30);
    }

    @Test
    @DisplayName("do not trust a follower's records in a gap of the leader before a new epoch, but trust a consumer's")
    void gap() throws IOException {
        log.append(BatchBuilder.startingAt(40).leaderEpoch(5).append(0, null, null).build(), AppendOrigin.REPLICATION, 5, 0);
        assertThat(epochs.parted(follower(30, 3))).isFalse();
        assertDiverges(follower(35, 3), 3, 30);
        assertDiverges(follower(35, 4), 3, 30);
        var consumer = new FetchRequestView(READINGS, FetchRole.CONSUMER_UNCOMMITTED, -1, 35, 5, 3, 41);
        assertThat(epochs.parted(consumer)).isFalse();
    }

    @Test
    @DisplayName("begin anew if an empty log begins after the end of the leader's, which happens after an unclean election")
    void emptyLogTooFarAhead() {
        assertDiverges(follower(50, -1), -1, 0);
    }

    @Test
    @DisplayName("agree after the follower has truncated its log, also if nothing is left of it")
    void truncation() throws IOException {
        var truncation = new EpochTruncation(epochs);
        truncation.diverged(log, 2, 25);
        assertThat(log.offsets().logEndOffset()).as("its epoch 3 begins at 10").isEqualTo(10);

        log.truncateFullyAndStartAt(100);
        truncation.diverged(log, 3, 40);
        assertThat(log.offsets().logStartOffset()).isEqualTo(40);
        assertThat(log.offsets().logEndOffset()).isEqualTo(40);
    }
}
