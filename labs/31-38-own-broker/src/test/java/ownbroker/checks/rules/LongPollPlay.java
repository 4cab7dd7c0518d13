package ownbroker.checks.rules;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Plays one Fetch in the sandbox's time. While your code waits, this class does what the broker's other threads would do. It ends
 * the play as soon as the consumer would suffer.
 */
final class LongPollPlay implements Sandbox.OtherThreads {
    static final int BATCH_BYTES = Batches.plain(0, 1, 100).sizeInBytes();
    private static final int SLACK_MS = 5;
    /** Waiting in slices of this length or more costs no noticeable CPU time. */
    private static final int SHORTEST_SLICE_MS = 50;
    private static final int MOST_STEPS_WITHOUT_WAIT = 2_000;
    private static final String READ_ALL = "ReadRequests.readAll";

    enum Event {
        READING("a batch of " + BATCH_BYTES + " bytes arrives in this partition"),
        OTHER_TOPIC("a batch arrives in another topic, which wakes all waiting threads"),
        NO_REASON("the thread wakes for no reason, which Java allows"),
        DELETION("the topic is deleted");

        private final String inWords;

        Event(String inWords) {
            this.inWords = inWords;
        }
    }

    /** Ends a play from within your code. It's an {@code Error}, so that your code doesn't catch it. */
    private static final class Harm extends Error {
        private static final long serialVersionUID = 1;

        Harm(String finding, String why) {
            super(finding + "\n" + why);
        }
    }

    private final Scenario test;
    private final Sandbox sandbox = Sandbox.current();
    private final Yours state = Yours.create("State");
    private final TreeMap<Long, Event> events = new TreeMap<>();            // those to come, by their time
    private final int minBytes;
    private final int maxWaitMs;
    private int batchLimit = 1_000;
    private int batches;
    private boolean isDeleted;
    private long beganMs;
    private long dueMs;                                                     // when the response should leave
    private int readsAtWakeUp;
    private int stepsWithoutWait;
    private int timeouts;

    LongPollPlay(Scenario test, int minBytes, int maxWaitMs) {
        Yours.need("State", "await");
        this.test = test;
        this.minBytes = minBytes;
        this.maxWaitMs = maxWaitMs;
        apply(Scenario.request("readings", "alarms"));
    }

    LongPollPlay withStored(int count) {
        IntStream.range(0, count).forEach(_ -> happen(Event.READING));
        return this;
    }

    /** Lets a response have this many batches. The code of some early releases has no {@code isFull}, and keeps its room. */
    LongPollPlay withRoomFor(int count) {
        batchLimit = Yours.has("ReadRequests", "isFull") ? count : batchLimit;
        return this;
    }

    LongPollPlay at(long ms, Event event) {
        events.put(ms, event);
        return this;
    }

    /** Sends the Fetch, and judges when it's answered and with what. */
    void play() {
        test.tell("A Fetch has minBytes %d and maxWaitMs %d. Its partition has %d bytes to read.", minBytes, maxWaitMs,
            batches * BATCH_BYTES);
        if (batchLimit < 1_000) {
            test.tell("The consumer has room for %d bytes.", batchLimit * BATCH_BYTES);
        }
        var response = fetch();
        test.tell("At %d ms, fetch returns.", nowMs());
        test.require(response != null, "fetch returned null", "The consumer needs a response, even an empty one.");
        test.require(isReady() || nowMs() >= maxWaitMs - SLACK_MS, "the Fetch is answered " + (maxWaitMs - nowMs()) + " ms early",
            nowMs() == 0 ? "The consumer asks again immediately, so both programs stay busy doing nothing."
                : "Waking up only means that something may have changed. The consumer has asked for more than this.");
        var partition = response.responses().getFirst().partitions().getFirst();
        var stale = "This response was read before the last wait, so the consumer has to ask again for what has happened since.";
        test.expect("the partition's error", isDeleted ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE,
            Errors.forCode(partition.errorCode()), stale);
        test.expect("the bytes in the response", isDeleted ? 0 : Math.min(batches, batchLimit) * BATCH_BYTES,
            FetchResponse.recordsSize(partition), stale);
    }

    private FetchResponseData fetch() {
        var partition = new FetchRequestData.FetchPartition().setPartitionMaxBytes(batchLimit * BATCH_BYTES);
        var asked = new FetchRequestData().setMinBytes(minBytes).setMaxWaitMs(maxWaitMs)
            .setTopics(List.of(new FetchRequestData.FetchTopic().setTopic("readings").setPartitions(List.of(partition))));
        var request = Yours.callStatic("Request", "parse", (Object) Scenario.bytesOf(asked, 11));
        var reads = Yours.create("ReadRequests", state.get("topics"), state);
        beganMs = sandbox.nowMs();
        dueMs = isReady() ? 0 : maxWaitMs;
        readsAtWakeUp = sandbox.callsOf(READ_ALL);
        List.of(READ_ALL, "ReadRequests.isEnough", Sandbox.CLOCK).forEach(call -> sandbox.after(call, this::noteStep));
        sandbox.shareWith(this);
        try {
            return (FetchResponseData) reads.call("fetch", request);
        } catch (AssertionError e) {
            throw e.getCause() instanceof Harm harm ? new AssertionError(harm.getMessage(), harm) : e;
        }
    }

    private long nowMs() {
        return sandbox.nowMs() - beganMs;
    }

    private boolean isReady() {
        return isDeleted || batches > batchLimit || batches * BATCH_BYTES >= minBytes;
    }

    // ---- what your code does ----

    private void noteStep() {
        if (++stepsWithoutWait > MOST_STEPS_WITHOUT_WAIT) {
            throw new Harm("fetch loops without waiting", "That keeps a processor busy, and it holds the broker's lock. "
                + "So no Produce can bring the records that this consumer is waiting for.");
        }
    }

    @Override
    public void whileSleeping() {
        throw new Harm("fetch sleeps without releasing the broker's lock", "No other request gets in meanwhile, "
            + "not even the Produce with the records that this consumer is waiting for.");
    }

    @Override
    public void whileWaiting(Object lock, long maxMs) {
        if (lock != state.object()) {
            whileSleeping();
        }
        var next = events.firstEntry();
        var isWoken = next != null && next.getKey() - nowMs() <= maxMs;
        var waitMs = isWoken ? next.getKey() - nowMs() : maxMs;
        if (waitMs > dueMs + SLACK_MS - nowMs()) {
            throw tooLate(maxMs);
        }
        sandbox.pass(waitMs);
        stepsWithoutWait = 0;
        readsAtWakeUp = sandbox.callsOf(READ_ALL);
        if (isWoken) {
            test.tell("fetch waits. At %d ms, %s.", nowMs(), next.getValue().inWords);
            happen(events.remove(next.getKey()));
            dueMs = isReady() ? Math.min(dueMs, nowMs()) : dueMs;
        } else if (maxMs < SHORTEST_SLICE_MS && ++timeouts > 20) {
            throw new Harm("fetch waits for only " + maxMs + " ms at a time", "With a thousand idle consumers, the broker would "
                + "do little but look for records. Every change wakes the thread anyway.");
        }
    }

    private Harm tooLate(long maxMs) {
        var waits = "at %d ms, fetch waits %s".formatted(nowMs(),
            maxMs == Long.MAX_VALUE ? "without a time limit" : "for up to " + maxMs + " ms");
        if (!isReady()) {
            return new Harm(waits + ", which is beyond the consumer's " + maxWaitMs + " ms", "The consumer's time counts from "
                + "the arrival of its Fetch. If no response comes, its later requests wait, too, and it drops the connection.");
        }
        if (sandbox.callsOf(READ_ALL) == readsAtWakeUp) {
            return new Harm(waits + (nowMs() == 0 ? ", without having read the partition" : ", without having read again"),
                "What the consumer is waiting for is already there, but it gets it late or never.");
        }
        if (batches > batchLimit && batchLimit * BATCH_BYTES < minBytes && !isDeleted) {
            return new Harm(waits + ", although the response has no room for more",
                "A consumer with a long backlog would sit out its whole maxWaitMs for every Fetch.");
        }
        return new Harm(waits + ", although the response is worth sending", "An alarm would sit in the broker meanwhile.");
    }

    // ---- what the other threads do ----

    private void happen(Event event) {
        switch (event) {
            case READING -> {
                append("readings");
                batches++;
            }
            case OTHER_TOPIC -> append("alarms");
            case DELETION -> {
                apply(Scenario.bytesOf(new DeleteTopicsRequestData().setTopicNames(List.of("readings")), 3));
                isDeleted = true;
                events.values().removeIf(later -> later == Event.READING);
            }
            default -> { }
        }
    }

    private void append(String topic) {
        state.get("topics").get("partition", topic, 0).call("append", Batches.plain(0, 1, 100));
    }

    private void apply(byte[] request) {
        state.call("apply", Yours.callStatic("Request", "parse", (Object) request));
    }
}
