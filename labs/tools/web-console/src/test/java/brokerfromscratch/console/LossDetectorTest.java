package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Readings that were acknowledged")
class LossDetectorTest {
    private static final TopicPartition PARTITION = new TopicPartition("readings", 0);
    private static final Map<String, Uuid> IDS = Map.of("readings", new Uuid(7, 1));

    private final Events events = new Events();
    private final LossDetector losses = new LossDetector(events);

    @BeforeEach
    void acknowledge() {
        LongStream.of(97, 98, 100, 101, 103).forEach(offset -> losses.acknowledged(PARTITION, offset, "1", cluster(0, true)));
    }

    @Test
    @DisplayName("are lost if one of their offsets is given again, and are counted once")
    void givenAgain() {
        losses.acknowledged(PARTITION, 100, "all", cluster(0, true));
        losses.acknowledged(PARTITION, 101, "all", cluster(0, true));

        assertThat(losses.latest()).isEqualTo(Map.of("readings", 3L));
        assertThat(events.latest()).singleElement().extracting(Events.Event::text).asString()
            .contains("3 readings are lost", "acks=1 at offsets 100 to 103 of readings-0");
    }

    @Test
    @DisplayName("are lost if the log of the leader stays too short")
    void shortLog() {
        losses.look(cluster(101, true), 0);
        losses.look(cluster(101, true), 3_000);

        assertThat(losses.latest()).isEqualTo(Map.of("readings", 2L));
    }

    @Test
    @DisplayName("are not lost because an offset on the page is out of date, or because their topic is deleted")
    void notLost() {
        losses.look(cluster(101, false), 0);
        losses.look(cluster(101, false), 5_000);
        losses.look(cluster(101, true), 6_000);
        losses.look(cluster(103, true), 10_000);
        losses.look(new Cluster("ours", List.of(), new TreeMap<>(), Map.of(), true), 20_000);
        losses.acknowledged(PARTITION, 0, "1", cluster(0, true));

        assertThat(events.latest()).isEmpty();
    }

    @Test
    @DisplayName("are not lost because a new topic or a new cluster has their topic's name")
    void sameName() {
        var empty = cluster(0, true);
        var newTopic = new Cluster("ours", empty.nodes(), empty.topics(), Map.of("readings", new Uuid(7, 2)), true);
        losses.acknowledged(PARTITION, 0, "all", newTopic);
        var newCluster = new Cluster("other", empty.nodes(), empty.topics(), newTopic.topicIds(), true);
        losses.look(newCluster, 0);
        losses.look(newCluster, 5_000);

        assertThat(events.latest()).isEmpty();
    }

    @Test
    @DisplayName("are not lost because a leader that answers alone has a shorter log, but those that it acknowledges are")
    void replacedLeader() {
        var alone = alone(false);
        losses.look(alone, 0);
        losses.look(alone, 6_000);
        LongStream.of(50, 51).forEach(offset -> losses.acknowledged(PARTITION, offset, "1", alone));
        assertThat(events.latest()).isEmpty();

        losses.acknowledged(PARTITION, 104, "1", cluster(105, true));

        assertThat(events.latest()).singleElement().extracting(Events.Event::text).asString().contains("offsets 50 to 51");
    }

    @Test
    @DisplayName("are lost if a broker that answers alone turns out to be the new leader, as it can with ZooKeeper")
    void electedAlone() {
        losses.acknowledged(PARTITION, 100, "1", alone(false));
        losses.acknowledged(PARTITION, 101, "1", alone(true));

        assertThat(events.latest()).singleElement().extracting(Events.Event::text).asString().contains("offsets 100 to 103");
    }

    @Test
    @DisplayName("are lost if the producer has found the new leader before the console did")
    void producerIsFaster() {
        losses.look(alone(false), 0);
        losses.acknowledged(PARTITION, 100, "1", alone(false));
        losses.look(cluster(101, true), 500);
        losses.acknowledged(PARTITION, 101, "1", cluster(101, true));
        losses.look(cluster(102, true), 3_000);
        losses.acknowledged(PARTITION, 102, "1", cluster(102, true));

        assertThat(events.latest()).singleElement().extracting(Events.Event::text).asString().contains("offsets 100 to 103");
    }

    private static Cluster alone(boolean isKnown) {
        return new Cluster("ours", Stream.of(1, 2, 3).map(id -> new Cluster.Node(id, "", id == 2, 1)).toList(),
            cluster(50, true).topics(), IDS, isKnown);
    }

    private static Cluster cluster(long end, boolean answers) {
        return new Cluster("ours", List.of(new Cluster.Node(2, "", answers, 1)), new TreeMap<>(Map.of("readings",
            List.of(new Cluster.Partition(0, 2, 1, end, List.of(new Cluster.Replica(2, true, end)))))), IDS, true);
    }
}
