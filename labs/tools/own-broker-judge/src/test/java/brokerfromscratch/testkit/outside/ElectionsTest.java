package brokerfromscratch.testkit.outside;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An election during a check")
class ElectionsTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private final Elections elections = new Elections();

    @Test
    @DisplayName("is unplanned if the check has only killed a follower")
    void stalledLeader() {
        allReport(1, 1, 0);
        elections.takenAway(3, true);
        assertThat(elections.hadUnplannedChange()).isFalse();

        allReport(2, 2, 3_000);
        elections.takenAway(1, false);

        assertThat(elections.hadUnplannedChange()).isTrue();
    }

    @Test
    @DisplayName("is planned at the start, after the leader's kill and after the loss of a majority, even with split votes")
    void planned() {
        allReport(2, 1, 0);
        elections.takenAway(1, true);
        allReport(4, 2, 3_000);
        elections.takenAway(3, false);
        allReport(7, Elections.NOBODY, 9_000);

        assertThat(elections.hadUnplannedChange()).isFalse();
    }

    @Test
    @DisplayName("explains a node that names no leader only if an unnamed leader may have come before")
    void unnamedLeader() {
        allReport(1, 1, 0);
        elections.reported(3, new Elections.Report(1, Elections.NOBODY, 0));
        assertThat(elections.hadUnplannedChange()).isFalse();

        elections.takenAway(1, true);
        elections.reported(2, new Elections.Report(3, 2, 4_000));
        elections.reported(3, new Elections.Report(3, Elections.NOBODY, 4_000));

        assertThat(elections.hadUnplannedChange()).isTrue();
    }

    @Test
    @DisplayName("isn't over while new terms begin, or while a node hangs")
    void keepsElecting() {
        for (int term = 1; term <= 10; term++) {
            allReport(term, 1, term * 2_000);
            assertThat(elections.haveEnded(ALL)).isFalse();
        }
        assertThat(elections.leadersReplaced()).isEqualTo(9);
        elections.reported(1, new Elections.Report(10, 1, 24_000));
        assertThat(elections.haveEnded(ALL)).isFalse();

        allReport(10, 1, 24_000);

        assertThat(elections.haveEnded(ALL)).isTrue();
    }

    private void allReport(int term, int leader, long atMs) {
        ALL.forEach(node -> elections.reported(node, new Elections.Report(term, leader, atMs)));
    }
}
