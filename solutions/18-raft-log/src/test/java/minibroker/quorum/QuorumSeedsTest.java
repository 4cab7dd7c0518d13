package minibroker.quorum;

import minibroker.simulator.SeededRuns;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A quorum with random faults")
@Tag("long")
class QuorumSeedsTest {
    @Test
    @DisplayName("loses no committed change, has one leader in each epoch, and recovers when the faults end")
    void keepsItsPromises() {
        SeededRuns.of("solutions/18-raft-log", getClass()).check(40, run -> new QuorumStory(run).play());
    }
}
