package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Before step 38.2, three small nodes need a write")
class EarlyClusterTest {
    private final EarlyCluster cluster = new EarlyCluster(true);

    @Test
    @DisplayName("if a node keeps a former leader's empty entry, but not if it is only behind or has a client's request there")
    void emptyEntryInTheWay() {
        assertThat(cluster.isStuck(leaderOfTerm2(1), Map.of(1, journal(1, 0), 2, journal(2, 0)))).isTrue();
        assertThat(cluster.isStuck(leaderOfTerm2(1), Map.of(1, List.of(), 2, journal(2, 0)))).isFalse();
        assertThat(cluster.isStuck(leaderOfTerm2(1), Map.of(1, journal(1, 50), 2, journal(2, 0)))).isFalse();
    }

    @Test
    @DisplayName("if an earlier term's entry isn't committed, unless the user has caused the election")
    void oldEntry() {
        var journals = Map.of(1, journal(1, 50), 2, journal(1, 50));
        assertThat(cluster.isStuck(leaderOfTerm2(0), journals)).isTrue();
        assertThat(cluster.isStuck(leaderOfTerm2(1), journals)).isFalse();

        cluster.noteElectionByUser();

        assertThat(cluster.isStuck(leaderOfTerm2(0), journals)).isFalse();
    }

    private static Quorum.View leaderOfTerm2(long committed) {
        return new Quorum.View(2, 2, 2, OptionalLong.of(committed), Optional.empty());
    }

    private static List<JournalFile.Entry> journal(int term, int requestBytes) {
        return List.of(new JournalFile.Entry(0, term, ByteBuffer.allocate(requestBytes)));
    }
}
