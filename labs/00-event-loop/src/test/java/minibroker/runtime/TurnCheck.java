package minibroker.runtime;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Take one turn")
class TurnCheck {
    private final HandClock clock = new HandClock();
    private final ScriptedTransport transport = new ScriptedTransport();
    private final EventLoop loop = new EventLoop(clock, transport);
    private final Journal journal = new Journal();

    private List<Long> waitsInTurns(int turns) {
        transport.waits.clear();
        for (int i = 0; i < turns; i++) {
            loop.runOnce();
        }
        return List.copyOf(transport.waits);
    }

    @Test
    @DisplayName("a turn runs the mailbox, then the timers, then the network")
    @Must("parts")
    void order() {
        transport.deliver(journal.event("frame"));
        loop.schedule(0, journal.event("timer"));
        loop.submit(journal.event("event"));
        loop.runOnce();
        expect("what ran", journal.ran()).toBe(List.of("event", "timer", "frame"),
            "One call each: mailbox.runEvents(), timers.runDue(), transport.poll(...). Frames are handled in poll.");
    }

    @Test
    @DisplayName("without events, the loop waits until the next timer is due")
    @Must("wait")
    void untilTheNextTimer() {
        expect("how long poll may wait without any timer", waitsInTurns(1)).toBe(List.of(Long.MAX_VALUE),
            "Nothing will happen until a frame or an event comes, and both wake the loop. With a shorter time, the broker would "
                + "use the CPU while nobody needs it.");
        loop.schedule(25, () -> {});
        loop.schedule(10, () -> {});
        loop.submit(() -> clock.passMs(3));
        expect("how long poll may wait, in ns, with a timer in 10 ms, after an event that took 3 ms", waitsInTurns(1))
            .toBe(List.of(TimeUnit.MILLISECONDS.toNanos(7)),
                "7 ms are left. Call timers.nanosToNext() after the events of this turn have run, directly before poll.");
    }

    @Test
    @DisplayName("the loop does not wait while an event is in the mailbox, but it looks at the network")
    @Must("no-wait")
    void eventsWait() {
        loop.submit(() -> loop.submit(() -> {}));
        loop.schedule(50, () -> {});
        expect("how long poll may wait in each of two turns", waitsInTurns(2)).toBe(List.of(0L,
            TimeUnit.MILLISECONDS.toNanos(50)),
            "In the first turn, an event submits another one, which would have to wait for 50 ms. With 0, poll handles the "
                + "frames that are there and returns. In the second turn, the mailbox is empty.");
        loop.schedule(0, () -> loop.submit(() -> {}));
        expect("how long poll may wait after a timer has submitted an event", waitsInTurns(1)).toBe(List.of(0L),
            "Look into the mailbox after the timers have run.");
    }

    @Test
    @DisplayName("a loop that is asked to stop finishes its turn, and does not wait")
    @Must("no-wait")
    void stops() {
        loop.submit(loop::stop);
        loop.schedule(0, journal.event("timer"));
        loop.schedule(60_000, () -> {});
        expect("how long poll may wait after an event has called stop()", waitsInTurns(1)).toBe(List.of(0L),
            "The broker would need a minute to stop. Look at `stopping` directly before poll: it can change in this turn.");
        expect("the timers that ran in this turn", journal.ran()).toBe(List.of("timer"), "The turn is finished as usual.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TurnCalls.class);
    }
}
