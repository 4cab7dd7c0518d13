package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.shell.Quorum.View;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The notes below quorum()")
class QuorumTest {
    private static final String FORMER = "broker 2 still reports that it leads, but it can't commit anything";

    @Test
    @DisplayName("don't deny that a cut-off leader still names itself")
    void cutOff() {
        var views = List.of(view(1, 2, 4), view(2, 2, 4), view(3, -1, 4));

        assertThat(Quorum.notesOnElection(views, Optional.empty(), true))
            .containsExactly(FORMER, "the others have no new leader yet; leader() waits for the election");
    }

    @Test
    @DisplayName("say which of two leaders has been replaced")
    void replaced() {
        var views = List.of(view(1, 3, 5), view(2, 2, 4), view(3, 3, 5));

        assertThat(Quorum.notesOnElection(views, Optional.of(view(3, 3, 5)), true)).containsExactly(FORMER);
    }

    @Test
    @DisplayName("say that nobody leads only if no node names itself")
    void killed() {
        assertThat(Quorum.notesOnElection(List.of(view(1, 2, 4), view(3, -1, 4)), Optional.empty(), true))
            .containsExactly("no running node leads at this moment; leader() waits for the election");
    }

    @Test
    @DisplayName("promise no election without a majority")
    void minority() {
        assertThat(Quorum.notesOnElection(List.of(view(1, -1, 4)), Optional.empty(), false))
            .containsExactly("without a majority, nothing is committed and no leader can be elected");
    }

    private static View view(int node, int leader, int term) {
        return new View(node, leader, term, OptionalLong.empty(), Optional.empty());
    }
}
