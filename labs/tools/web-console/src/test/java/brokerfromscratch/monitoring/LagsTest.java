package brokerfromscratch.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The graph of the lag")
class LagsTest {
    private static final TopicPartition FIRST = new TopicPartition("readings", 0);
    private static final TopicPartition SECOND = new TopicPartition("readings", 1);
    private static final Map<TopicPartition, Long> ENDS = Map.of(FIRST, 10L, SECOND, 10L);

    private final List<String> marks = new ArrayList<>();
    private final Lags lags = new Lags(marks::add);

    @Test
    @DisplayName("keeps a negative lag apart from a positive one, and marks it once")
    void beyondTheEnd() {
        var commits = Map.of("monitors", Map.of(FIRST, 13L, SECOND, 7L));
        lags.measure(commits, ENDS, partitions -> ENDS);

        assertThat(lags.measure(commits, ENDS, partitions -> ENDS))
            .isEqualTo(Map.of("monitors", 3L, "monitors, beyond the end", -3L));
        assertThat(marks).containsExactly("Group monitors is beyond the end of readings-0.");
    }

    @Test
    @DisplayName("has no negative lag for a commit that is only newer than the measured end")
    void newerCommit() {
        assertThat(lags.measure(Map.of("monitors", Map.of(FIRST, 13L)), ENDS, partitions -> Map.of(FIRST, 14L)))
            .isEqualTo(Map.of("monitors", 1L));
        assertThat(marks).isEmpty();
    }

    @Test
    @DisplayName("has a gap instead of 0 while no leader confirms the end")
    void unknownEnd() {
        assertThat(lags.measure(Map.of("monitors", Map.of(FIRST, 13L)), ENDS, partitions -> Map.of())).isEmpty();
    }
}
