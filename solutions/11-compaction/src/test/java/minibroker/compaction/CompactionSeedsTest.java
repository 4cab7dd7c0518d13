package minibroker.compaction;

import minibroker.simulator.SeededRuns;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A compacted log")
@Tag("long")
class CompactionSeedsTest {
    @Test
    @DisplayName("shows each reader the last value of each key, whatever crashes, and gets smaller")
    void underCrashes() {
        SeededRuns.of("solutions/11-compaction", getClass()).check(150, run -> {
            var story = new CompactionStory(run);
            for (int life = 0; life < 4; life++) {
                story.workUntilACrash();
                story.startAndCheck();
            }
            story.rest();
        });
    }
}
