package brokerfromscratch.testkit.faults;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import minibroker.testing.Fault;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Says what happens to which requests, and counts them. Any thread may call it. */
final class Rule implements Fault {
    private static final long TIMEOUT_S = 30;

    sealed interface Effect {
        /** Returns the words that follow the name of a request. */
        String words();
    }

    record Fail(Errors error) implements Effect {
        /** Kafka's own response for a Fetch names no partitions, and a consumer takes each such error for one of its session. */
        AbstractResponse responseTo(AbstractRequest request) {
            if (!(request instanceof FetchRequest fetch) || error.name().contains("FETCH_SESSION")) {
                return request.getErrorResponse(0, error.exception());
            }
            var topics = fetch.data().topics().stream().map(topic -> new FetchableTopicResponse()
                .setTopic(topic.topic()).setTopicId(topic.topicId()).setPartitions(topic.partitions().stream()
                    .map(each -> FetchResponse.partitionResponse(each.partition(), error)).toList()));
            return FetchResponse.of(new FetchResponseData().setResponses(topics.toList()));
        }

        @Override
        public String words() {
            return "is answered with " + error.name() + " by a rule";
        }
    }

    record Delay(Duration time) implements Effect {
        @Override
        public String words() {
            return "is delayed by " + time.toMillis() + " ms";
        }
    }

    record LoseResponse() implements Effect {
        @Override
        public String words() {
            return "is carried out, and its response is lost";
        }
    }

    private final Selection requests;
    private final Effect effect;
    private int hits;                                   // guarded by this, like the next one
    private boolean isCancelled;

    Rule(Selection requests, Effect effect) {
        this.requests = requests;
        this.effect = effect;
    }

    Effect effect() {
        return effect;
    }

    /** Counts this request and returns true, if the rule is for it and still in force. */
    synchronized boolean take(int broker, RequestHeader header) {
        if (isOver() || !requests.includes(broker, header)) {
            return false;
        }
        hits++;
        notifyAll();
        return true;
    }

    synchronized boolean isOver() {
        return isCancelled || hits == requests.count();
    }

    @Override
    public synchronized int hits() {
        return hits;
    }

    @Override
    public synchronized void await() {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        try {
            while (!isOver() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (hits < requests.count()) {
            throw new AssertionError("too few requests have come for the rule: " + this);
        }
    }

    @Override
    public synchronized void cancel() {
        isCancelled = true;
        notifyAll();
    }

    @Override
    public synchronized String toString() {
        return "%s %s (%d of %d so far)".formatted(requests, effect.words(), hits, requests.count());
    }
}
