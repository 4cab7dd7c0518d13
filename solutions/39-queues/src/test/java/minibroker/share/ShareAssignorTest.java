package minibroker.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The assignor of share groups")
class ShareAssignorTest {
    @Test
    @DisplayName("gives each member of an ordinary group all partitions")
    void assignsAll() {
        assertThat(readersByPartition(200, 50)).hasSize(50).containsOnly(200L);
    }

    @Test
    @DisplayName("gives each partition two members or more, but leaders only a bounded number of pairs")
    void spreads() {
        for (var members : List.of(2, 3, 7, 200, 999, 1_000)) {
            for (var partitions : List.of(1, 11, 101, 3_000, 5_003)) {
                var readers = readersByPartition(members, partitions);

                assertThat(readers).hasSize(partitions).allMatch(count -> count >= 2 && count <= members);
                assertThat(readers.stream().reduce(0L, Long::sum)).isLessThanOrEqualTo(11_000);
            }
        }
    }

    private static Collection<Long> readersByPartition(int members, int partitions) {
        var all = IntStream.range(0, partitions).boxed().toList();
        return IntStream.range(0, members).boxed().flatMap(rank -> ShareAssignor.section(all, rank, members).stream())
                .collect(Collectors.groupingBy(partition -> partition, Collectors.counting())).values();
    }
}
