package minibroker.runtime;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import minibroker.runtime.EventLoop.Timer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Run what is due")
class TimersCheck {
    private final HandClock clock = new HandClock();
    private final Timers timers = new Timers(clock);
    private final Journal journal = new Journal();

    private Timer schedule(long delayMs, String name) {
        return timers.schedule(delayMs, journal.event(name));
    }

    private List<String> runDue() {
        timers.runDue();
        return journal.ran();
    }

    @Test
    @DisplayName("a timer runs once, when it is due and not before")
    @Must("due")
    void due() {
        expect("the timers that ran before one was scheduled", runDue()).toBe(List.of(), "There is none.");
        schedule(30, "30 ms");
        schedule(10, "10 ms");
        schedule(20, "20 ms");
        clock.passMs(9);
        expect("the timers that ran after 9 ms", runDue()).toBe(List.of(), "The first one is due after 10 ms.");
        clock.passMs(1);
        expect("the timers that ran after 10 ms", runDue()).toBe(List.of("10 ms"),
            "A timer is due when its deadline is not later than clock.nanos().");
        clock.passMs(90);
        expect("the timers that ran after 100 ms", runDue()).toBe(List.of("20 ms", "30 ms"),
            "Both are due, and the earlier one runs first. The timer of 10 ms has run already: remove each timer from the set.");
    }

    @Test
    @DisplayName("timers that are due at the same time run in the order in which they were scheduled")
    @Must("due")
    void sameTime() {
        List.of("a", "b", "c").forEach(name -> schedule(10, name));
        clock.passMs(10);
        expect("the timers that ran", runDue()).toBe(List.of("a", "b", "c"),
            "A TreeSet keeps only one of two timers that compare calls equal. So compare may return 0 only for the same timer.");
    }

    @Test
    @DisplayName("if a timer fails, the timers after it are not lost")
    @Must("due")
    void failure() {
        var failure = new IllegalStateException("a timer failed");
        timers.schedule(10, () -> {
            throw failure;
        });
        schedule(10, "b");
        clock.passMs(10);
        expect("what runDue has thrown", MailboxCheck.thrownBy(timers::runDue)).toBe(failure,
            "The event has changed only half of what it wanted to change. Do not continue as if nothing had happened.");
        expect("the timers that ran in the next turn", runDue()).toBe(List.of("b"),
            "\"b\" must run, and the timer that failed must not run again. Remove a timer before you run it, and not all of "
                + "them at the beginning.");
    }

    @Test
    @DisplayName("a timer that is scheduled while timers run waits for the next turn")
    @Must("next-turn")
    void nextTurn() {
        var again = new Runnable[1];
        again[0] = () -> {
            journal.add("again");
            timers.schedule(0, again[0]);
        };
        timers.schedule(0, again[0]);
        schedule(0, "b");
        expect("the timers that ran in the first turn", runDue()).toBe(List.of("again", "b"),
            "\"again\" schedules itself without a delay. If the new timer ran in this turn, the turn would never end, and no "
                + "request would be answered. Its number shows that it is new.");
        expect("the timers that ran in the second turn", runDue()).toBe(List.of("again"), "It was due immediately.");
    }

    @Test
    @DisplayName("a timer that was cancelled never runs, even if it is cancelled at the last moment")
    @Must("cancel")
    void cancelled() {
        var second = new Timer[1];
        timers.schedule(10, () -> {
            journal.add("a");
            second[0].cancel();
        });
        second[0] = schedule(10, "cancelled by a");
        schedule(10, "c");
        schedule(5, "cancelled early").cancel();
        clock.passMs(10);
        expect("the timers that ran", runDue()).toBe(List.of("a", "c"),
            "\"a\" cancels the timer after it. If you first collect all timers that are due, cancel cannot find it any more. "
                + "Remove one timer, run it, and then look again.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(TimersCalls.class);
    }
}
