package ministreams.eos;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.forced.FastClock;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Restore what was committed")
class ChangelogsCheck {
    private static final String MARKER = TransactionalChangelog.MARKER;

    private final TransactionalChangelog changelog = new TransactionalChangelog();

    @Test
    @DisplayName("changes of an aborted transaction are left out")
    @Must("restore-committed")
    void skipsAborted() {
        expect("the changes", replay("100", MARKER, "aborted 150", MARKER, "170", MARKER)).toBe(List.of("100", "170"),
            "Read with the consumer that skips aborted records, until its position is at the end. A poll can be empty before.");
    }

    @Test
    @DisplayName("each replay starts at the beginning, and ends even if the last offsets have no record")
    @Must("restore-all")
    void readsAll() {
        expect("the changes of an empty changelog", replay()).toBe(List.of(), "There is nothing to pass on.");
        replay("100", MARKER);
        expect("the changes in a second replay", replay("120", MARKER, MARKER)).toBe(List.of("100", "120"),
            "A task that comes back has an empty store. Seek to the beginning each time, and read up to the end.");
    }

    @Test
    @DisplayName("replay waits for a transaction whose marker has not arrived yet")
    @Must("restore-wait")
    void waitsForMarker() {
        expect("the changes", replay("100", MARKER, "open 150")).toBe(List.of("100", "150"),
            "With read_committed, endOffsets returns the last stable offset, which is before the open transaction. "
                + "Which consumer knows the real end?");
    }

    @Test
    @DisplayName("replay does not give up, however long the transaction stays open")
    @Must("restore-wait")
    void doesNotGiveUp() {
        FastClock.run(TransactionalChangelog.SlowCommit.class);
    }

    private List<String> replay(String... entries) {
        return changelog.replay(12, List.of(entries));
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(ChangelogsCalls.class, 20);
    }
}
