package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The words for a change")
class ChangesTest {
    @Test
    @DisplayName("name the new leader, and the replica that has left")
    void failure() {
        assertThat(Changes.between(cluster(1, 1, Set.of(1, 2, 3)), cluster(1, 2, Set.of(2, 3))))
            .containsExactly("Broker 2 now leads readings-0.", "Broker 1 leaves the in-sync replicas of readings-0.");
    }

    @Test
    @DisplayName("are one sentence for many partitions, and leave out those that are new")
    void many() {
        assertThat(Changes.between(cluster(200, 2, Set.of(2)), cluster(300, 2, Set.of(2, 3))))
            .containsExactly("Broker 3 joins the in-sync replicas of 200 partitions.");
    }

    private static Cluster cluster(int partitions, int leader, Set<Integer> inSync) {
        var replicas = Stream.of(1, 2, 3).map(id -> new Cluster.Replica(id, inSync.contains(id), 0L)).toList();
        return new Cluster("ours", List.of(), new TreeMap<>(Map.of("readings",
            IntStream.range(0, partitions).mapToObj(index -> new Cluster.Partition(index, leader, 0, 0L, replicas)).toList())),
            Map.of("readings", Uuid.ONE_UUID), true);
    }
}
