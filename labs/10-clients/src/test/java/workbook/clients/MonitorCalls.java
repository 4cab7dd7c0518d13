package workbook.clients;

import static brokerfromscratch.testkit.check.Expect.expect;
import static brokerfromscratch.testkit.random.RandomCalls.tell;

import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import brokerfromscratch.testkit.streams.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;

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
    public void poll(@UpTo(5) int readings,
            @OneOf({"nothing fails", "the work throws", "crash", "the work times out"}) String then) {
        var failure = then.endsWith("times out") ? new TimeoutException("the producer of the alarms gets no response")
            : new IllegalStateException("the alarm cannot be sent now");
        tell("in this call, %s", then.equals("nothing fails") ? then
            : "after " + readings + " readings, " + (then.equals("crash") ? "the program crashes, and starts again" : then));
        var failsAt = processed.size() + readings;
        var attempts = new AtomicInteger();
        try {
            var isPassedOn = Failures.isPassedOn(failure, () -> call(reading -> {
                if (processed.size() == failsAt && then.equals("crash")) {
                    consumer.crashed = true;
                    throw new Crash();
                } else if (processed.size() == failsAt && then.startsWith("the work") && attempts.incrementAndGet() < 100) {
                    throw failure;
                }
                note(reading);
            }));
            expect("whether the work's exception is rethrown", isPassedOn || atMostOnce || attempts.get() == 0).toBe(true);
        } catch (Crash planned) {
            consumer = topic.consumer();
        }
    }

    /** Calls the method once, while commits fail. Then the same consumer continues, or a new one. */
    public void pollWithFailingCommit(@OneOf({"timeout", "rebalance", "not a member"}) String error, boolean restarts) {
        var failure = error.equals("timeout") ? new TimeoutException(error)
            : error.equals("rebalance") ? new RebalanceInProgressException(error) : new CommitFailedException(error);
        tell("in this call, commits throw a %s%s", failure.getClass().getSimpleName(),
            restarts ? ", and then a new consumer continues" : "");
        consumer.failCommits(failure);
        Failures.isPassedOn(failure, () -> call(this::note));
        consumer.failCommits(null);
        consumer = restarts ? topic.consumer() : consumer;
    }

    /** The next polls have no records of these containers. */
    public void delay(@OneOf({"", "a", "b c", "a b c"}) String containers) {
        tell("from now on, %s", containers.isEmpty() ? "polls have all containers" : "polls have no readings of " + containers);
        consumer.silent = containers;
    }

    /** Calls the method until all is read. */
    public void pollToTheEnd() {
        tell("from now on, nothing fails, and polls have all containers");
        consumer.silent = "";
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
