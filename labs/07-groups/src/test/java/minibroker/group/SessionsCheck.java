package minibroker.group;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Notice a dead member")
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
            "a was last heard at 1,000 ms and may be silent for 10,000.");
        expect("the ended sessions at 11,000 ms", sessions.ended(11_000)).toBe(List.of("a"),
            "a has been silent for exactly its timeout, 10,000 ms. b has sent a heartbeat at 6,000 ms, and its time began again there.");
    }

    @Test
    @DisplayName("a member that waits for an answer is not silent")
    @Must("suspended")
    void suspended() {
        sessions.restart(0, "a", TIMEOUT_MS);
        sessions.suspend("a");
        expect("the ended sessions one minute later", sessions.ended(60_000)).toBe(List.of(),
            "a waits for the others to join, and sends no heartbeats meanwhile. It must not be removed for that.");
        sessions.restart(60_000, "a", TIMEOUT_MS);
        expect("the ended sessions 10 s after a was answered", sessions.ended(70_000)).toBe(List.of("a"),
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
        expect("the next end", sessions.nextEndMs()).toBe(11_000L,
            "The broker sets its timer to this time. If it is too late, a dead member keeps its partitions too long.");
    }

    @Test
    @DisplayName("all sessions that have ended are returned, and may be removed one by one")
    @Must("silent")
    void list() {
        List.of("a", "b", "c").forEach(member -> sessions.restart(0, member, TIMEOUT_MS));
        expect("the number of ended sessions", sessions.ended(TIMEOUT_MS).size()).toBe(3,
            "Return all members whose sessions have ended, not only the first.");
        sessions.ended(TIMEOUT_MS).forEach(sessions::suspend);
        expect("the ended sessions after all members were removed", sessions.ended(TIMEOUT_MS)).toBe(List.of(),
            "The broker removes each member of your list, and that calls suspend().");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(SessionsCalls.class);
    }
}
