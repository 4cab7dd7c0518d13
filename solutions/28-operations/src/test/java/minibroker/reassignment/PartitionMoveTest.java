package minibroker.reassignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.metadata.MetadataRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The move of a partition with the replicas 1, 2 and 3")
class PartitionMoveTest {
    private static final Uuid ID = new Uuid(7, 7);
    private static final int MIN_IN_SYNC = 2;

    private MetadataImage image = MetadataImage.of(List.of(new TopicRecord("readings", ID),
            new PartitionRecord(ID, 0, List.of(1, 2, 3), List.of(1, 2, 3), 1, 0, 0)));

    @Test
    @DisplayName("adds the new replicas first, and removes the old ones when the new ones are in sync")
    void twoSteps() {
        start(5, 4, 3);
        assertState(List.of(5, 4, 3, 1, 2), List.of(1, 2, 3), 1, 1);
        inSync(1, 2, 3, 4);
        assertThat(move().canComplete(MIN_IN_SYNC)).isFalse();

        inSync(1, 2, 3, 4, 5);
        assertThat(move().canComplete(MIN_IN_SYNC)).isTrue();
        commit(move().complete());

        assertState(List.of(5, 4, 3), List.of(3, 4, 5), 5, 2);
        assertThat(move().isInProgress()).isFalse();
    }

    @Test
    @DisplayName("to another order completes immediately, and keeps the leader and its epoch")
    void reordered() {
        inSync(1);
        start(3, 2, 1);

        assertState(List.of(3, 2, 1), List.of(1), 1, 0);
        assertThat(move().isInProgress()).isFalse();
    }

    @Test
    @DisplayName("to fewer replicas waits until all of them are in sync")
    void fewer() {
        inSync(1, 2);
        start(2, 3);
        assertThat(move().canComplete(1)).isFalse();

        inSync(1, 2, 3);
        assertThat(move().canComplete(1)).isTrue();
    }

    @Test
    @DisplayName("waits while the target has fewer replicas in sync than min.insync.replicas")
    void minInSyncReplicas() {
        start(2, 3, 4);
        inSync(1, 4);

        assertThat(move().canComplete(2)).isFalse();
        assertThat(move().canComplete(1)).isTrue();
    }

    @Test
    @DisplayName("is not disturbed if the same target is given again")
    void repeated() {
        start(2, 3, 4);

        assertThat(move().start(List.of(2, 3, 4), MIN_IN_SYNC)).isEmpty();
    }

    @Test
    @DisplayName("keeps the replicas of an earlier target until it ends, and a cancellation restores the original order")
    void anotherTarget() {
        start(4, 3, 2);
        start(5, 3, 2);
        assertThat(move().adding()).containsExactly(5);
        assertThat(move().removing()).containsExactly(4, 1);

        commit(move().cancel(now().isr(), MIN_IN_SYNC));

        assertState(List.of(1, 2, 3), List.of(1, 2, 3), 1, 3);
        assertThat(move().isInProgress()).isFalse();
    }

    @Test
    @DisplayName("keeps an added replica after a cancellation, until enough original ones are in sync")
    void cancelledTooEarly() {
        start(4, 5, 6);
        inSync(1, 4);
        commit(move().cancel(List.of(1, 4), MIN_IN_SYNC));

        assertState(List.of(1, 2, 3, 4, 5, 6), List.of(1, 4), 1, 1);
        assertThat(move().canComplete(MIN_IN_SYNC)).isFalse();
        inSync(1, 4, 2);
        assertThat(move().canComplete(MIN_IN_SYNC)).isTrue();
        commit(move().complete());
        assertState(List.of(1, 2, 3), List.of(1, 2), 1, 2);
    }

    @Test
    @DisplayName("is cancelled immediately if no added replica has the committed records")
    void cancelledWithoutCopies() {
        start(4, 5, 6);
        inSync(1);
        commit(move().cancel(List.of(1, 2), MIN_IN_SYNC));

        assertState(List.of(1, 2, 3), List.of(1), 1, 2);
    }

    @Test
    @DisplayName("survives a snapshot")
    void snapshot() {
        start(2, 3, 4);

        assertThat(MetadataImage.of(image.toRecords())).isEqualTo(image);
    }

    private void start(Integer... target) {
        commit(move().start(List.of(target), MIN_IN_SYNC));
    }

    private void inSync(Integer... isr) {
        commit(List.of(now().withIsr(List.of(isr))));
    }

    private void commit(List<MetadataRecord> records) {
        records.forEach(record -> image = image.with(record));
    }

    private PartitionRecord now() {
        return image.topic(ID).orElseThrow().partitions().get(0);
    }

    private PartitionMove move() {
        return PartitionMove.of(image, now());
    }

    private void assertState(List<Integer> replicas, List<Integer> isr, int leader, int leaderEpoch) {
        assertThat(now()).extracting("replicas", "isr", "leader", "leaderEpoch")
                .containsExactly(replicas, isr, leader, leaderEpoch);
    }
}
