package minibroker.idempotence;

import brokerfromscratch.brokers.Frames;
import brokerfromscratch.brokers.Link;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A {@link Link} to a broker that can lose an acknowledgement: the broker has stored the records, and the connection is
 * closed before the producer receives the response.
 */
final class Relay implements AutoCloseable {
    private static final int CLOSED = 0;
    private static final int PATIENCE_S = 30;

    private volatile int brokerPort = CLOSED;
    private volatile CountDownLatch loss;                              // null if nothing shall be lost
    private final Link link = new Link(0, () -> brokerPort, Connection::new);

    /** Returns the address for clients, which the broker must advertise. */
    String address() {
        return "127.0.0.1:" + link.port();
    }

    /** Forwards new connections to the broker at this port, until an acknowledgement is lost. */
    void open(int port) {
        brokerPort = port;
    }

    /** Loses the next acknowledgement. After that, nobody reaches the broker until {@link #open}. */
    void loseNextAcknowledgement() {
        loss = new CountDownLatch(1);
    }

    /** Returns when the acknowledgement is lost. */
    void awaitLoss() throws InterruptedException {
        if (!loss.await(PATIENCE_S, TimeUnit.SECONDS)) {
            throw new TimeoutException("the broker has answered no Produce request");
        }
        loss = null;
    }

    private boolean isLost(short request) {
        var waiting = loss;
        if (waiting == null || request != ApiKeys.PRODUCE.id) {
            return false;
        }
        brokerPort = CLOSED;
        waiting.countDown();
        return true;
    }

    @Override
    public void close() {
        link.close();
    }

    /** Knows which request a response answers, because both have the same order. */
    private final class Connection implements Link.Tap {
        private final Frames requests = new Frames();
        private final Frames responses = new Frames();
        private final Queue<Short> unanswered = new ConcurrentLinkedQueue<>();
        private boolean isClosed;

        @Override
        public void fromClient(byte[] bytes) {
            requests.add(bytes).forEach(request -> unanswered.add(Frames.content(request).getShort()));
        }

        @Override
        public void passToClient(byte[] bytes, Link.Lane lane) throws InterruptedException {
            for (var response : responses.add(bytes)) {
                isClosed = isClosed || isLost(unanswered.remove());
                if (isClosed) {
                    lane.hangUp();
                } else {
                    lane.pass(response, Duration.ZERO);
                }
            }
        }
    }
}
