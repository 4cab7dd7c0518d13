package minibroker.reassignment;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord;
import minibroker.produce.StripedReplicaPlacer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Racks are written as one letter for each broker, beginning with broker 0. A dash is a broker without a rack. */
@DisplayName("The replicas of new partitions")
class RackAwarePlacerTest {
    @ParameterizedTest(name = "racks {0}, {1} replicas")
    @CsvSource({"aab, 2, 2", "aab, 3, 2", "aabbcc, 3, 3", "aaaabc, 3, 3", "abcd, 2, 2", "--a, 2, 2", "aabb, 4, 2"})
    @DisplayName("are on different brokers, in as many racks as possible")
    void spread(String racks, int replicationFactor, int expectedRacks) {
        assertThat(place(racks, replicationFactor)).hasSize(12).allSatisfy(replicas -> {
            assertThat(replicas).hasSize(replicationFactor).doesNotHaveDuplicates();
            assertThat(replicas.stream().map(racks::charAt).distinct()).hasSize(expectedRacks);
        });
    }

    @Test
    @DisplayName("give each broker the same work if the racks have the same size")
    void even() {
        var placed = place("aabbcc", 3);

        assertThat(placed.stream().collect(groupingBy(replicas -> replicas.get(0), counting())).values()).containsOnly(2L);
        assertThat(placed.stream().flatMap(List::stream).collect(groupingBy(id -> id, counting())).values()).containsOnly(6L);
    }

    @Test
    @DisplayName("are placed as in lab 05 if there are no racks")
    void withoutRacks() {
        assertThat(place("---", 2)).isEqualTo(new StripedReplicaPlacer(new SplittableRandom(1)).place(List.of(0, 1, 2), 12, 2));
    }

    private static List<List<Integer>> place(String racks, int replicationFactor) {
        var brokers = IntStream.range(0, racks.length()).boxed().toList();
        var image = MetadataImage.of(brokers.stream().<MetadataRecord>map(id -> new RegisterBrokerRecord(id, 0, Map.of(),
                racks.charAt(id) == '-' ? null : racks.substring(id, id + 1))).toList());
        return new RackAwarePlacer(new StripedReplicaPlacer(new SplittableRandom(1)), () -> image)
                .place(brokers, 12, replicationFactor);
    }
}
