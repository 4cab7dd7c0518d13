package minibroker.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The leader of a quorum")
class LeaderStateTest {
    private final LeaderState leader = new LeaderState(1, List.of(1, 2, 3), 100, 0);

    @Test
    @DisplayName("commits what a majority has on disk")
    void commitsWhatAMajorityHas() {
        leader.stored(1, 110);
        assertThat(leader.highWatermark()).isEqualTo(LeaderState.UNKNOWN);
        leader.stored(2, 105);
        assertThat(leader.highWatermark()).isEqualTo(105);
        leader.stored(3, 107);
        assertThat(leader.highWatermark()).isEqualTo(107);
    }

    @Test
    @DisplayName("commits nothing until a majority has a record of its own epoch, because an older one could still be replaced")
    void needsARecordOfItsOwnEpoch() {
        leader.stored(1, 101);
        leader.stored(2, 100);
        assertThat(leader.highWatermark()).isEqualTo(LeaderState.UNKNOWN);
        leader.stored(2, 101);
        assertThat(leader.highWatermark()).isEqualTo(101);
    }

    @Test
    @DisplayName("notices when a majority has sent no requests for some time")
    void noticesThatItIsAlone() {
        leader.requested(2, 50);
        assertThat(leader.hasMajoritySince(50)).isTrue();
        assertThat(leader.hasMajoritySince(51)).isFalse();
    }
}
