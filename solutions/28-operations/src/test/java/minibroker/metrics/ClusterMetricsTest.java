package minibroker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.runtime.SystemClock;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A broker that becomes the leader")
class ClusterMetricsTest {
    private static final String UNCLEAN = "kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec";
    private static final PartitionRecord LED_BY_2 =
            new PartitionRecord(new Uuid(1, 1), 0, List.of(2, 1), List.of(2, 1), 2, 0, 0);

    private final Metrics metrics = new Metrics(new SystemClock());
    private final Journal journal = new Journal();

    private static final class Journal implements MetadataJournal {
        private BiConsumer<MetadataRecord, Long> apply;

        void commit(MetadataRecord... records) {
            propose(0, List.of(records), error -> {});
        }

        @Override
        public void propose(int controllerEpoch, List<MetadataRecord> records, Consumer<Errors> whenCommitted) {
            records.forEach(record -> apply.accept(record, 0L));
            whenCommitted.accept(Errors.NONE);
        }

        @Override
        public void onCommitted(BiConsumer<MetadataRecord, Long> listener) {
            apply = listener;
        }

        @Override
        public int epoch() {
            return 0;
        }
    }

    @BeforeEach
    void givenFollower() {
        var metadata = new ClusterMetadata(1, journal);
        ClusterMetrics.addTo(metrics, metadata, () -> false);
        metadata.start();
        journal.commit(new TopicRecord("readings", LED_BY_2.topicId()), LED_BY_2);
    }

    @Test
    @DisplayName("counts no unclean election if it was in sync")
    void clean() {
        journal.commit(LED_BY_2.withLeader(1, List.of(1)));

        assertThat(metrics.copy().get(UNCLEAN)).containsEntry("Count", 0L);
    }

    @Test
    @DisplayName("counts an unclean election if it was not")
    void unclean() {
        var alone = LED_BY_2.withIsr(List.of(2));

        journal.commit(alone, alone.withLeader(1, List.of(1)));

        assertThat(metrics.copy().get(UNCLEAN)).containsEntry("Count", 1L);
    }
}
