package brokerfromscratch.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private final History history = new History(List.of("lag"));

    @Test
    @DisplayName("a line has a gap where nothing was measured")
    void gaps() {
        history.add(1, Map.of("lag", Map.of("alarms", 5L)));
        history.add(2, Map.of("lag", Map.of()));
        history.add(3, Map.of("lag", Map.of("alarms", 0L)));

        assertThat(history.with(List.of()).graphs().get(0).lines().get("alarms")).containsExactly(5L, null, 0L);
    }

    @Test
    @DisplayName("a long history keeps its beginning and its end, and is thinned out evenly in between")
    void thinned() {
        LongStream.range(0, 3_000).forEach(time -> history.add(time, Map.of("lag", Map.of())));

        var times = history.with(List.of()).timesMs();
        assertThat(times).hasSize(History.MOST).startsWith(0L, 1L, 2L).endsWith(2_997L, 2_998L, 2_999L);
        assertThat(IntStream.range(1, times.size()).mapToLong(i -> times.get(i) - times.get(i - 1))).allMatch(gap -> gap < 20);
    }

    @Test
    @DisplayName("a mark names each changed setting, but no password")
    void changedSettings() {
        assertThat(Recorder.difference(Map.of("acks", "all", "linger.ms", "5", "ssl.key.password", "old", "topic", "a"),
            Map.of("acks", "1", "ssl.key.password", "new", "topic", "a")))
            .isEqualTo("acks=1 (was all), linger.ms is removed, ssl.key.password is changed");
    }
}
