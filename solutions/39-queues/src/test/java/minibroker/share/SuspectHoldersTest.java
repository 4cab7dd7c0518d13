package minibroker.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.reconciliation.Partition;
import minibroker.share.ShareRecord.StateOf;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A worker that holds a suspect of broker 1")
class SuspectHoldersTest {
    private static final Uuid TOPIC_ID = new Uuid(1, 2);
    private static final Partition HELD = new Partition(TOPIC_ID, 0);
    private static final Partition OTHER = new Partition(TOPIC_ID, 1);
    private static final List<RecordRange> SUSPECT = List.of(new RecordRange(7, 8, RecordState.ACQUIRED, 5, new Lock("ann", 0)));

    private final SuspectHolders holders =
            new SuspectHolders(Map.of(HELD, new StateOf(HELD, new StoredState(0, 0, new ShareState(7, SUSPECT)))));

    @BeforeEach
    void hold() {
        assertThat(refused(HELD, ledBy(1, 2))).isEmpty();
    }

    @Test
    @DisplayName("gets none of another broker")
    void otherBroker() {
        assertThat(refused(OTHER, ledBy(1, 2))).containsExactly(7L);
    }

    @Test
    @DisplayName("gets one of another partition on the same broker")
    void sameBroker() {
        assertThat(refused(OTHER, ledBy(1, 1))).isEmpty();
    }

    @Test
    @DisplayName("gets another broker's as soon as the first partition has no leader")
    void noLeader() {
        assertThat(refused(OTHER, ledBy(-1, 2))).isEmpty();
    }

    private List<Long> refused(Partition partition, MetadataImage image) {
        return holders.admit(partition, SUSPECT, image, 0, 30_000);
    }

    private static MetadataImage ledBy(int leaderOfHeld, int leaderOfOther) {
        return MetadataImage.EMPTY.with(new TopicRecord("jobs", TOPIC_ID))
                .with(new PartitionRecord(TOPIC_ID, 0, List.of(1, 2), List.of(1, 2), leaderOfHeld, 0, 0))
                .with(new PartitionRecord(TOPIC_ID, 1, List.of(1, 2), List.of(1, 2), leaderOfOther, 0, 0));
    }
}
