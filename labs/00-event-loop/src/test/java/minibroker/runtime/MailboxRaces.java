package minibroker.runtime;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.forced.TwoThreads;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;

/** Stops one call of a mailbox at each of its points in turn, and lets another thread make a call meanwhile. */
final class MailboxRaces implements Runnable {
    private static final List<List<String>> PAIRS = List.of(List.of("submit", "submit"), List.of("runEvents", "submit"),
        List.of("submit", "runEvents"));

    @Override
    public void run() {
        for (var waiting : List.of(List.<String>of(), List.of("a", "y"))) {
            for (var pair : PAIRS) {
                var point = 0;
                while (race(waiting, pair.get(0), point, pair.get(1))) {
                    point++;
                }
            }
        }
    }

    /** Returns false if the first call has no such point. */
    private static boolean race(List<String> waiting, String first, int point, String second) {
        var mailbox = new Mailbox(() -> {});
        var ran = new CopyOnWriteArrayList<String>();
        var submitted = new CopyOnWriteArrayList<>(waiting);
        var events = new HashMap<String, Runnable>();       // "y" can be submitted while the same object waits
        List.of("a", "x", "y").forEach(name -> events.put(name, () -> ran.add(name)));
        waiting.forEach(name -> mailbox.submit(events.get(name)));
        BiFunction<String, String, Runnable> call = (method, name) -> method.equals("runEvents") ? mailbox::runEvents : () -> {
            submitted.add(name);
            mailbox.submit(events.get(name));
        };
        var stoppedAt = TwoThreads.interrupt(call.apply(first, "x"), point, call.apply(second, "y"));
        if (stoppedAt.isEmpty()) {
            return false;
        }
        var story = "%s is interrupted before %s, and another thread calls %s".formatted(first, stoppedAt.get(), second);
        expect("isEmpty() after " + story, mailbox.isEmpty()).toBe(ran.size() >= submitted.size());
        mailbox.runEvents();
        expect("the events that have run one turn after " + story, ran.stream().sorted().toList())
            .toBe(submitted.stream().sorted().toList(), "The same name means that the same object was submitted again.");
        return true;
    }
}
