package minibroker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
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
    private static final int RUNNING = 1;
    private static final int FENCED = 2;

    private MetadataImage image = MetadataImage.EMPTY.with(new RegisterBrokerRecord(FENCED, 7, Map.of(), null))
            .with(new BrokerRegistrationChangeRecord(FENCED, 7, true));
    private int topics;

    @Test
    @DisplayName("is in a snapshot, in the form that release 25 stores, and no other id counts as deleted")
    void snapshot() {
        var deleted = createAndDelete(FENCED);

        assertThat(image.toRecords()).contains(new ConfigRecord(ResourceKind.BROKER, "deleted-topics", "count", "1"),
                new ConfigRecord(ResourceKind.BROKER, "deleted-topics", "AAAAAAAAAAEAAAAAAAAAAQ", "1,2"));
        var loaded = MetadataImage.EMPTY;
        for (var record : image.toRecords()) {
            loaded = loaded.with(record);
        }
        assertThat(DeletedTopics.contains(loaded, deleted)).isTrue();
        assertThat(DeletedTopics.contains(loaded, new Uuid(9, 9))).isFalse();
    }

    @Test
    @DisplayName("is kept longer for a broker that is down, but not forever")
    void bounded() {
        var awaited = createAndDelete(FENCED);
        var other = createAndDelete(RUNNING);

        deleteUpTo(DeletedTopics.KEPT + 100);
        assertThat(List.of(awaited, other)).filteredOn(id -> DeletedTopics.contains(image, id)).containsExactly(awaited);

        deleteUpTo(DeletedTopics.KEPT_AT_MOST + 100);
        assertThat(DeletedTopics.contains(image, awaited)).isFalse();
    }

    private void deleteUpTo(int count) {
        while (topics < count) {
            createAndDelete(RUNNING);
        }
    }

    private Uuid createAndDelete(int broker) {
        var id = new Uuid(1, ++topics);
        image = image.with(new TopicRecord("readings", id))
                .with(new PartitionRecord(id, 0, List.of(broker), List.of(broker), broker, 0, 0)).with(new RemoveTopicRecord(id));
        return id;
    }
}
