package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The console's metadata")
class NewestMetadataTest {

    private final NewestMetadata newest = new NewestMetadata();

    @BeforeEach
    void knowEpochFive() {
        newest.choose(List.of(answer(1, 5, 0)), true, 100);
    }

    @Test
    @DisplayName("never goes back to a lower leader epoch, unless the topic is a new one")
    void lowerEpoch() {
        assertThat(newest.choose(List.of(answer(1, 4, 0)), true, 200)).isEmpty();
        assertThat(newest.choose(List.of(answer(2, 0, 0)), true, 300)).isPresent();
    }

    @Test
    @DisplayName("comes from the broker that knows of a later election")
    void higherEpoch() {
        var later = answer(1, 6, 150);

        assertThat(newest.choose(List.of(answer(1, 5, 0), later), false, 200)).containsSame(later.metadata());
    }

    @Test
    @DisplayName("doesn't come from a broker that was away, until it can have caught up")
    void returnsAlone() {
        assertThat(newest.choose(List.of(answer(1, 5, 150)), false, 200)).isEmpty();
        assertThat(newest.choose(List.of(answer(1, 5, 150)), true, 300)).isPresent();
    }

    private static NewestMetadata.Answer answer(int topicId, int leaderEpoch, long sinceMs) {
        var data = new MetadataResponseData();
        data.topics().add(new MetadataResponseTopic().setName("readings").setTopicId(new Uuid(7, topicId))
            .setPartitions(List.of(new MetadataResponsePartition().setLeaderEpoch(leaderEpoch))));
        return new NewestMetadata.Answer(new MetadataResponse(data, (short) 10), sinceMs);
    }
}
