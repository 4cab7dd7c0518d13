package ministreams;

import brokerfromscratch.testkit.random.OneOf;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.common.KafkaException;

/** The random calls of step 3, with the producer and the consumer of {@link AtLeastOnceCheck}. */
public final class AtLeastOnceCalls {
    private final AtLeastOnceCheck clients = new AtLeastOnceCheck();
    private boolean hasEnded;

    /** {@code send} may throw an exception after a failure, which ends the program, too. */
    public void send(@OneOf({"a", "b", "c", "too large"}) String value) {
        try {
            clients.send(value);
        } catch (KafkaException e) {
            if (!clients.events.contains("rejected too large")) {
                throw e;
            }
        }
    }

    /** The producer's own thread receives the responses that are on their way, although nobody waits for them. */
    public void responsesArrive() {
        clients.producer.flush();
    }

    /** After an exception, the program has ended. */
    public String commit(boolean isRebalancing) {
        if (hasEnded) {
            return "the program has ended";
        }
        clients.commitFailure = isRebalancing ? new CommitFailedException("not a member") : null;
        var before = clients.events.size();
        hasEnded = clients.commit() != null;
        var isCommitted = clients.events.subList(before, clients.events.size()).contains("committed");
        return (isCommitted ? "commits" : "commits nothing") + (hasEnded ? ", and throws" : "");
    }
}
