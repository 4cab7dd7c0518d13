package minibroker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.RemoveTopicRecord;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.metadata.MetadataRecord.TopicRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The id of a deleted topic")
class DeletedTopicsTest {
    private MetadataImage image = MetadataImage.EMPTY.with(new RegisterBrokerRecord(1, 7, Map.of(), null))
            .with(new RegisterBrokerRecord(12, 8, Map.of(), null));
    private int topics;

    @Test
    @DisplayName("is in a snapshot, in the form that release 25 stores, and no other id counts as deleted")
    void snapshot() {
        var deleted = createAndDelete(1);

        assertThat(image.toRecords()).contains(new ConfigRecord(ResourceKind.BROKER, "deleted-topics", "count", "1"),
                new ConfigRecord(ResourceKind.BROKER, "deleted-topics", "AAAAAAAAAAEAAAAAAAAAAQ", "1,1,12"));
        var loaded = MetadataImage.EMPTY;
        for (var record : image.toRecords()) {
            loaded = loaded.with(record);
        }
        assertThat(DeletedTopics.awaits(loaded, deleted, 12)).isTrue();
        assertThat(DeletedTopics.awaits(loaded, new Uuid(9, 9), 12)).isFalse();
    }

    @Test
    @DisplayName("is kept for each broker, even without a replica, until it confirms, so that a later backup stays")
    void confirmed() {
        var deleted = createAndDelete(1);

        DeletedTopics.confirmations(image, 1).forEach(record -> image = image.with(record));
        assertThat(List.of(1, 2, 12)).filteredOn(broker -> DeletedTopics.awaits(image, deleted, broker)).containsExactly(12);
        assertThat(DeletedTopics.confirmations(image, 1)).isEmpty();

        DeletedTopics.confirmations(image, 12).forEach(record -> image = image.with(record));
        assertThat(image.configOf(ResourceKind.BROKER, "deleted-topics")).containsOnlyKeys("count");
    }

    @Test
    @DisplayName("isn't kept forever for a broker that is down")
    void bounded() {
        var first = createAndDelete(12);
        while (topics < DeletedTopics.KEPT + 100) {
            createAndDelete(1);
        }

        assertThat(DeletedTopics.awaits(image, first, 12)).isFalse();
        assertThat(DeletedTopics.awaits(image, new Uuid(1, 101), 1)).isTrue();
    }

    private Uuid createAndDelete(int broker) {
        var id = new Uuid(1, ++topics);
        image = image.with(new TopicRecord("readings", id))
                .with(new PartitionRecord(id, 0, List.of(broker), List.of(broker), broker, 0, 0)).with(new RemoveTopicRecord(id));
        return id;
    }
}
