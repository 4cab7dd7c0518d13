package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A journal is written as the terms of its entries. */
@DisplayName("A new leader")
class ReplicationTest {
    private static final int FOLLOWER = 2;

    private final State state = new State();

    @ParameterizedTest(name = "{1} follows {0}")
    @CsvSource({"11111133, 11111133, 1", "11111133, 11111, 4", "11111133, 1111112222, 3", "11111133, '', 9"})
    @DisplayName("sends only its empty entry, and those that the follower lacks")
    void sendsLittle(String ofLeader, String ofFollower, int expected) throws IOException {
        var copy = Journals.of(ofFollower);
        var leader = new Replication(Journals.of(ofLeader), state, 3);

        var sent = leadInTerm4(leader, new Replication(copy, state, 3));

        assertThat(sent).isEqualTo(expected);
        assertThat(Journals.termsOf(copy)).isEqualTo(ofLeader + "4");
        assertThat(leader.hasCommittedIn(4)).isTrue();
    }

    @Test
    @DisplayName("gets past an entry that cannot be applied")
    void failingEntry() throws IOException {
        var journal = Journals.of("1");
        journal.append(new Entry(1, new byte[] {1, 2, 3}));
        var leader = new Replication(journal, state, 3);

        leadInTerm4(leader, new Replication(Journals.of("1"), state, 3));

        assertThat(leader.committed()).isEqualTo(3);
    }

    /** Returns how many entries were sent. */
    private int leadInTerm4(Replication leader, Replication follower) {
        synchronized (state) {
            leader.lead(4);
            var sent = 0;
            for (int round = 0; round < 10 && !leader.isUpToDate(FOLLOWER); round++) {
                var excerpt = leader.excerptFor(FOLLOWER);
                sent += excerpt.entries().size();
                if (follower.accept(excerpt)) {
                    leader.onAccepted(FOLLOWER, excerpt);
                } else {
                    leader.onRefused(FOLLOWER, excerpt, follower.size());
                }
            }
            return sent;
        }
    }
}
