package minibroker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minibroker.metadata.Candidates;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.EligibleReplicas.CandidatesRecord;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.runtime.SystemClock;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A broker")
class ClusterMetricsTest {
    private static final String UNCLEAN = "kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec";
    private static final String SHRINKS = "kafka.server:type=ReplicaManager,name=IsrShrinksPerSec";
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
    @DisplayName("counts no unclean election if the new leader was in sync")
    void clean() {
        journal.commit(LED_BY_2.withLeader(1, List.of(1)));

        assertThat(metrics.copy().get(UNCLEAN)).containsEntry("Count", 0L);
    }

    @Test
    @DisplayName("counts none either if it was eligible while no replica was in sync")
    void eligible() {
        var offline = LED_BY_2.withLeader(-1, List.of());
        var candidates = new CandidatesRecord(LED_BY_2.topicId(), 0, new Candidates(List.of(1), List.of(2)), Map.of());

        journal.commit(candidates, offline, offline.withLeader(1, List.of(1)));

        assertThat(metrics.copy().get(UNCLEAN)).containsEntry("Count", 0L);
    }

    @Test
    @DisplayName("counts an unclean election if it was neither, even if it has no replica of the partition")
    void unclean() {
        var elsewhere = new PartitionRecord(LED_BY_2.topicId(), 1, List.of(2, 3), List.of(2), 2, 0, 0);

        journal.commit(elsewhere, elsewhere.withLeader(3, List.of(3)));

        assertThat(metrics.copy().get(UNCLEAN)).containsEntry("Count", 1L);
    }

    @Test
    @DisplayName("counts a follower that leaves its in-sync replicas, unless the broker of that follower is fenced")
    void shrinks() {
        var leading = LED_BY_2.withLeader(1, List.of(2, 1));
        journal.commit(new RegisterBrokerRecord(2, 0, Map.of(), null), new BrokerRegistrationChangeRecord(2, 0, false));
        journal.commit(leading, leading.withIsr(List.of(1)), leading);
        assertThat(metrics.copy().get(SHRINKS)).containsEntry("Count", 1L);

        journal.commit(new BrokerRegistrationChangeRecord(2, 0, true), leading.withIsr(List.of(1)));

        assertThat(metrics.copy().get(SHRINKS)).containsEntry("Count", 1L);
    }
}
