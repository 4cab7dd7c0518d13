package brokerfromscratch.incidents.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.incidents.scene.Lag;
import brokerfromscratch.incidents.scene.Lag.Position;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FlowWatchTest {
    @Test
    @DisplayName("a partition that stands still is found, although another one has caught up by more")
    void stuckPartition() {
        var growth = FlowWatch.growthByMember(lag(0, 900, "a", 5, 10, "a"), lag(910, 910, "a", 5, 20, "a"),
            lag(915, 915, "a", 5, 25, "a"));

        assertThat(growth).isEqualTo(Map.of("a", 15L));
    }

    @Test
    @DisplayName("a member catches up if it works through one partition while its other one waits")
    void oneAfterTheOther() {
        var now = lag(500, 910, "a", 0, 910, "a");

        assertThat(FlowWatch.growthByMember(lag(0, 900, "a", 0, 900, "a"), now, now)).isEqualTo(Map.of("a", -480L));
    }

    @Test
    @DisplayName("a member that falls behind is found, although another one catches up by more")
    void slowMember() {
        var now = lag(500, 910, "a", 20, 960, "b");

        assertThat(FlowWatch.growthByMember(lag(0, 900, "a", 0, 900, "b"), now, now)).isEqualTo(Map.of("a", -490L, "b", 40L));
    }

    private static Lag lag(long committed0, long end0, String member0, long committed1, long end1, String member1) {
        return new Lag(Map.of(0, new Position(committed0, end0, member0), 1, new Position(committed1, end1, member1)));
    }
}
