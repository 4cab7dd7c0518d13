package minibroker.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import minibroker.metadata.Endpoint;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.metadata.OfflineReplicas.OfflineReplicasRecord;
import minibroker.metadata.OfflineReplicas.Replica;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The leader of a partition")
class LeaderElectionTest {
    private static final Uuid ID = new Uuid(1, 5);

    private MetadataImage image = MetadataImage.EMPTY
            .with(broker(1, 0)).with(broker(2, 0)).with(broker(3, 0))
            .with(new TopicRecord("readings", ID))
            .with(new PartitionRecord(ID, 0, List.of(1, 2, 3), List.of(1, 2, 3), 1, 0, 0));
    private boolean uncleanAllowed;

    private static MetadataRecord broker(int id, long epoch) {
        return new RegisterBrokerRecord(id, epoch, Map.of("PLAINTEXT", new Endpoint("broker" + id, 9092)), null);
    }

    private PartitionRecord after(MetadataRecord change) {
        for (var record : LeaderElection.after(List.of(change), image, topic -> uncleanAllowed)) {
            image = image.with(record);
        }
        return image.topic("readings").orElseThrow().partition(0).orElseThrow();
    }

    private PartitionRecord fence(int id) {
        return after(new BrokerRegistrationChangeRecord(id, image.broker(id).orElseThrow().epoch(), true));
    }

    private PartitionRecord start(int id) {
        return after(broker(id, image.broker(id).orElseThrow().epoch() + 1));
    }

    @Test
    @DisplayName("is replaced by the next replica that is in sync, in a new epoch")
    void nextReplica() {
        var now = fence(1);
        assertThat(now.leader()).isEqualTo(2);
        assertThat(now.leaderEpoch()).isEqualTo(1);
        assertThat(now.isr()).containsExactly(2, 3);
    }

    @Test
    @DisplayName("is never a replica whose directory has failed, although its broker runs")
    void offlineReplica() {
        uncleanAllowed = true;
        var now = after(new OfflineReplicasRecord(1, List.of(new Replica(ID, 0))));
        assertThat(now.leader()).isEqualTo(2);
        assertThat(now.isr()).containsExactly(2, 3);
        assertThat(MetadataImage.of(image.toRecords())).isEqualTo(image);

        fence(2);
        assertThat(fence(3).leader()).isEqualTo(LeaderElection.NOBODY);
        assertThat(after(new OfflineReplicasRecord(1, List.of())).leader()).isEqualTo(1);
    }

    @Test
    @DisplayName("stays when another replica fails, and so does its epoch")
    void followerFails() {
        var now = fence(3);
        assertThat(now.leader()).isEqualTo(1);
        assertThat(now.leaderEpoch()).isZero();
        assertThat(now.isr()).containsExactly(1, 2);
    }

    @Test
    @DisplayName("is missing until the last replica in sync is back, because the others may lack records")
    void lastInSync() {
        fence(1);
        fence(2);
        assertThat(fence(3).leader()).isEqualTo(LeaderElection.NOBODY);
        var withoutLeader = start(1);
        assertThat(withoutLeader.leader()).isEqualTo(LeaderElection.NOBODY);
        assertThat(withoutLeader.isr()).containsExactly(3);

        var now = start(3);
        assertThat(now.leader()).isEqualTo(3);
        assertThat(now.leaderEpoch()).as("nobody, then 3 again").isEqualTo(withoutLeader.leaderEpoch() + 1);
    }

    @Test
    @DisplayName("may lack records if the topic allows an unclean election, and only if no replica in sync is available")
    void unclean() {
        uncleanAllowed = true;
        assertThat(fence(1).leader()).isEqualTo(2);
        fence(2);
        assertThat(fence(3).leader()).isEqualTo(LeaderElection.NOBODY);
        var now = start(1);
        assertThat(now.leader()).isEqualTo(1);
        assertThat(now.isr()).containsExactly(1);
    }

    @Test
    @DisplayName("is the preferred one again only if it is asked for, and in sync")
    void preferred() {
        fence(1);
        var notInSync = start(1);
        assertThat(notInSync.leader()).isEqualTo(2);
        assertThat(new PartitionElection(image::isAvailable).preferred(notInSync)).isSameAs(notInSync);

        var inSync = notInSync.withIsr(List.of(2, 3, 1));
        assertThat(new PartitionElection(image::isAvailable).preferred(inSync).leader()).isEqualTo(1);
    }

    @Test
    @DisplayName("does not change if nothing else has")
    void nothingChanges() {
        fence(1);
        assertThat(LeaderElection.after(List.of(), image, topic -> true)).isEmpty();
    }
}
