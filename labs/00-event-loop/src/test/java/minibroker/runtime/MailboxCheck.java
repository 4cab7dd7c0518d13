package minibroker.runtime;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.forced.TwoThreads;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Put a queue in front of the log")
class MailboxCheck {
    private static final int THREADS = 3;
    private static final int EVENTS = 2_000;

    private final List<Boolean> emptyAtWakeup = new ArrayList<>();
    private final Mailbox mailbox = new Mailbox(this::wakeup);
    private final Journal journal = new Journal();

    private void wakeup() {
        emptyAtWakeup.add(mailbox.isEmpty());
    }

    private void submit(String name) {
        mailbox.submit(journal.event(name));
    }

    @Test
    @DisplayName("events run in the order in which they were submitted, each of them once")
    @Must("order")
    void order() {
        expect("isEmpty() of a new mailbox", mailbox.isEmpty()).toBe(true, "No event waits.");
        List.of("a", "b", "c", "d").forEach(this::submit);
        expect("the events that ran in submit", journal.ran()).toBe(List.of(),
            "Any thread may call submit, but only the loop's thread may run events. So submit only stores them.");
        expect("isEmpty() after four events were submitted", mailbox.isEmpty()).toBe(false, "They wait for runEvents.");
        mailbox.runEvents();
        expect("the events that ran in runEvents", journal.ran()).toBe(List.of("a", "b", "c", "d"),
            "All of them were there when runEvents was called. If you count with events.size(): it gets smaller with each event "
                + "that you remove.");
        mailbox.runEvents();
        expect("the events that ran in the next turn", journal.ran()).toBe(List.of(),
            "Nobody has submitted anything since then. Remove an event from the queue when you run it.");
    }

    @Test
    @DisplayName("if an event fails, the events after it are not lost")
    @Must("order")
    void failure() {
        for (var failure : List.of(new IllegalStateException("an event failed"), new LinkageError("an event failed"))) {
            mailbox.submit(() -> {
                throw sneaky(failure);
            });
            submit("b");
            submit("c");
            expect("what runEvents has thrown", thrownBy(mailbox::runEvents)).toBe(failure,
                "The event has changed only half of what it wanted to change. If you catch its exception, the broker continues "
                    + "with that, and nobody knows. Let it out.");
            expect("the events after it that ran in the same turn", journal.ran()).toBe(List.of(),
                "The exception ends the turn.");
            expect("what the next turn has thrown", thrownBy(mailbox::runEvents)).toBe(null,
                "The event that failed ran again. Remove an event before you run it.");
            expect("the events that ran in the next turn", journal.ran()).toBe(List.of("b", "c"),
                "Somebody has submitted them, so they must run. Remove one event, run it, and only then remove the next one.");
        }
    }

    @Test
    @DisplayName("an event that is submitted in a turn runs in the next turn")
    @Must("later")
    void nextTurn() {
        mailbox.submit(() -> {
            journal.add("a");
            submit("from a");
        });
        submit("b");
        mailbox.runEvents();
        expect("the events that ran in the first turn", journal.ran()).toBe(List.of("a", "b"),
            "\"from a\" was submitted after the turn had begun, so it belongs to the next turn.");
        expect("isEmpty() after the first turn", mailbox.isEmpty()).toBe(false,
            "\"from a\" is missing. Do not clear the queue: it can have new events.");
        mailbox.runEvents();
        expect("the events that ran in the second turn", journal.ran()).toBe(List.of("from a"), "It has waited for this turn.");
    }

    @Test
    @DisplayName("an event that submits itself again does not keep the network waiting")
    @Must("later")
    void again() {
        var event = new Runnable[1];
        event[0] = () -> {
            journal.add("again");
            mailbox.submit(event[0]);
        };
        mailbox.submit(event[0]);
        mailbox.submit(event[0]);
        mailbox.runEvents();
        expect("the events that ran in one turn", journal.ran()).toBe(List.of("again", "again"),
            "The same event was submitted twice before this turn. What it submits now belongs to the next turn.");
    }

    @Test
    @DisplayName("each submit wakes the loop, and the loop finds the event")
    @Must("wake")
    void wakes() throws Exception {
        inAnotherThread(() -> submit("a"));
        expect("the number of calls of wakeup", emptyAtWakeup.size()).toBe(1,
            "The loop may be waiting for the network, and does not look into the mailbox before it wakes up.");
        expect("isEmpty() when the loop woke up", emptyAtWakeup.get(0)).toBe(false,
            "The loop wakes up, finds no event, and waits again. Then your event is added, and nobody looks. Change the order.");
        inAnotherThread(() -> submit("b"));
        expect("the number of calls of wakeup after the second submit", emptyAtWakeup.size()).toBe(2,
            "The loop may have looked into the mailbox just before this event was added. Wake it each time.");
    }

    @Test
    @DisplayName("another thread can call the mailbox between any two of its statements")
    @Must("threads")
    void forcedOrder() {
        var others = Pattern.compile("(MailboxRaces|TodoError)\\b.*");
        TwoThreads.run(MailboxRaces.class, name -> !others.matcher(name).matches());
    }

    @Test
    @DisplayName("three threads submit events while the loop runs others, and none is lost")
    @Must("threads")
    void manyThreads() throws Exception {
        var box = new Mailbox(() -> {});
        var received = IntStream.range(0, THREADS).mapToObj(thread -> new ArrayList<Integer>()).toList();
        var tasks = received.stream().map(numbers -> submitting(box, numbers)).toList();
        tasks.forEach(task -> new Thread(task).start());
        while (!tasks.stream().allMatch(FutureTask::isDone)) {
            box.runEvents();
        }
        for (var task : tasks) {
            result(task);
        }
        box.runEvents();
        var all = IntStream.range(0, EVENTS).boxed().toList();
        for (var numbers : received) {
            expect("the events of one thread that ran", numbers.size()).toBe(EVENTS,
                "Another thread can submit an event between any two of your statements. Which collection of "
                    + "java.util.concurrent allows that?");
            expect("their order", numbers.equals(all) ? "as submitted" : "changed").toBe("as submitted",
                "The events of a thread run in the order in which it has submitted them.");
        }
    }

    @Test
    @DisplayName("submit does not wait for the event that is running")
    @Must("threads")
    void noWaiting() {
        var returned = new boolean[1];
        mailbox.submit(() -> {
            var other = new Thread(() -> submit("from another thread"));
            other.start();
            returned[0] = endsSoon(other);
        });
        mailbox.runEvents();
        expect("submit, called by another thread while an event runs", returned[0] ? "returns" : "waits for the event")
            .toBe("returns", "An event can take long. Do not hold a lock while you run it.");
    }

    /** The limit is much longer than a slow computer needs, and is only reached if the thread hangs. */
    private static boolean endsSoon(Thread thread) {
        try {
            thread.join(5_000);
            return !thread.isAlive();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static FutureTask<Void> submitting(Mailbox box, List<Integer> received) {
        return new FutureTask<>(() -> IntStream.range(0, EVENTS).forEach(i -> box.submit(() -> received.add(i))), null);
    }

    private static void inAnotherThread(Runnable action) throws Exception {
        var task = new FutureTask<Void>(action, null);
        new Thread(task).start();
        result(task);
    }

    private static void result(FutureTask<Void> task) throws Exception {
        try {
            task.get();
        } catch (ExecutionException e) {
            throw sneaky(e.getCause());
        }
    }

    /** Returns what the action throws, or null. An open step and a failed check are not what the action throws. */
    static Throwable thrownBy(Runnable action) {
        try {
            action.run();
            return null;
        } catch (TodoError | brokerfromscratch.testkit.check.CheckFailure e) {
            throw e;
        } catch (Throwable e) {
            return e;
        }
    }

    static RuntimeException sneaky(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return (RuntimeException) failure;
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(MailboxCalls.class);
    }
}
