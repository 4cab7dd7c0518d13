package minibroker.group;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Step 2: Notice a dead member")
class SessionsCheck {
    private static final int TIMEOUT_MS = 10_000;

    private final Sessions sessions = new Sessions();

    @Test
    @DisplayName("a session ends when the member has been silent for its timeout")
    @Must("silent")
    void silent() {
        sessions.restart(1_000, "a", TIMEOUT_MS);
        sessions.restart(1_000, "b", TIMEOUT_MS);
        sessions.restart(6_000, "b", TIMEOUT_MS);                              // a heartbeat
        expect("the ended sessions at 10,999 ms", sessions.ended(10_999)).toBe(List.of(),
            "a last sent a heartbeat at 1,000 ms and may be silent for 10,000.");
        var onlyB = new Sessions();
        onlyB.restart(1_000, "b", TIMEOUT_MS);
        onlyB.restart(6_000, "b", TIMEOUT_MS);
        var ended = sessions.ended(11_000);
        expect("the ended sessions at 11,000 ms", ended)
            .ifSo(onlyB.ended(11_000).contains("b"),
                "restart does not change a session that is running. Each heartbeat renews the session.")
            .ifSo(ended.isEmpty() && sessions.ended(11_001).equals(List.of("a")), "a session ends one millisecond too late.")
            .toBe(List.of("a"), "a has been silent for exactly its timeout, 10,000 ms. b has sent a heartbeat at 6,000 ms.");
    }

    @Test
    @DisplayName("a member that waits for an answer is not silent")
    @Must("suspended")
    void suspended() {
        sessions.restart(0, "a", TIMEOUT_MS);
        sessions.suspend("a");
        expect("the ended sessions one minute later", sessions.ended(60_000)).toBe(List.of(),
            "a waits for the others to join, and no heartbeat arrives meanwhile. It must not be removed for that.");
        sessions.restart(60_000, "a", TIMEOUT_MS);
        expect("the ended sessions 10 s after a was answered", sessions.ended(70_000)).must("silent").toBe(List.of("a"),
            "After the answer, a must send heartbeats again.");
    }

    @Test
    @DisplayName("the next end is the earliest one")
    @Must("next")
    void next() {
        expect("the next end without members", sessions.nextEndMs()).toBe(Long.MAX_VALUE, "There is nothing to wait for.");
        sessions.restart(2_000, "a", TIMEOUT_MS);
        sessions.restart(1_000, "b", TIMEOUT_MS);
        sessions.restart(3_000, "c", TIMEOUT_MS);
        expect("the next end", sessions.nextEndMs())
            .ifGot(1_000L, "the result is the time of the last restart, without the timeout.")
            .toBe(11_000L,
                "The sessions of a, b and c end at 12,000, 11,000 and 13,000 ms. The broker sets its timer to the earliest end.");
    }

    @Test
    @DisplayName("all sessions that have ended are returned, and may be removed one by one")
    @Must("silent")
    void list() {
        IntStream.range(0, 300).forEach(member -> sessions.restart(0, "m" + member, TIMEOUT_MS));
        expect("the number of ended sessions", sessions.ended(TIMEOUT_MS).size())
            .ifGot(1, "only the first session that has ended is returned.")
            .toBe(300, "300 members have been silent for their timeout.");
        sessions.ended(TIMEOUT_MS).forEach(sessions::suspend);
        expect("the ended sessions after all members were removed", sessions.ended(TIMEOUT_MS)).must("suspended").toBe(List.of(),
            "The broker has called suspend() for each member of the list, while it went through that list.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(SessionsCalls.class);
    }
}
