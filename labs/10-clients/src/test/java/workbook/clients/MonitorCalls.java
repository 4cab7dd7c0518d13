package workbook.clients;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The random calls of step 2, on the twelve readings of {@link SmallTopic}. They compare with the rules on the page. */
public final class MonitorCalls {
    private final SmallTopic topic = new SmallTopic();
    private final List<String> processed = new ArrayList<>();
    private final boolean atMostOnce;
    private SmallTopic.Member consumer = topic.consumer();

    public MonitorCalls(@OneOf({"atLeastOnce", "atMostOnce"}) String method) {
        atMostOnce = method.equals("atMostOnce");
    }

    /** Calls the method once. After so many readings, the work may fail, or the program may crash and start again. */
    public void poll(@UpTo(5) int readings, @OneOf({"nothing fails", "the work throws", "crash"}) String then) {
        var failure = new IllegalStateException("the alarm cannot be sent now");
        var failsAt = processed.size() + readings;
        try {
            call(reading -> {
                if (processed.size() == failsAt && then.equals("crash")) {
                    consumer.crashed = true;
                    throw new Crash();
                } else if (processed.size() == failsAt && then.equals("the work throws")) {
                    throw failure;
                }
                note(reading);
            });
        } catch (Crash planned) {
            consumer = topic.consumer();
        } catch (RuntimeException e) {
            if (e != failure && e.getCause() != failure) {
                throw e;
            }
        }
    }

    /** Calls the method until all is read. */
    public void pollToTheEnd() {
        IntStream.range(0, 3).forEach(i -> call(this::note));
        var skipped = SmallTopic.ALL.stream().filter(name -> !atMostOnce && !processed.contains(name)).toList();
        expect("the readings that were skipped", skipped).toBe(List.of());
    }

    private void call(Monitor.Work work) {
        if (atMostOnce) {
            Monitor.atMostOnce(consumer, work);
        } else {
            Monitor.atLeastOnce(consumer, work);
        }
    }

    private void note(Reading reading) {
        var name = SmallTopic.name(reading);
        expect("how often " + name + " is processed", atMostOnce && processed.contains(name) ? 2 : 1).toBe(1);
        processed.add(name);
    }
}
