package minibroker.idempotence;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Forwards connections to a broker, and can lose an acknowledgement: the broker has stored the records, and the connection is
 * closed before the producer receives the response.
 */
final class Relay implements AutoCloseable {
    private static final int CLOSED = 0;
    private static final int PATIENCE_S = 30;

    private final ServerSocket server;
    private volatile int brokerPort = CLOSED;
    private volatile CountDownLatch loss;                              // null if nothing shall be lost

    Relay() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    /** Returns the address for clients, which the broker must advertise. */
    String address() {
        return "127.0.0.1:" + server.getLocalPort();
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

    private void accept() throws IOException {
        while (true) {
            var client = server.accept();
            if (brokerPort == CLOSED) {
                client.close();
            } else {
                forward(client);
            }
        }
    }

    private void forward(Socket client) throws IOException {
        try {
            var broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort);
            Queue<Short> requests = new ConcurrentLinkedQueue<>();             // responses have the same order
            start(() -> copy(client, broker, frame -> requests.add(frame.getShort(0))));
            start(() -> copy(broker, client, frame -> !isLost(requests.remove())));
        } catch (IOException brokerIsDown) {
            client.close();
        }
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

    private interface Filter {
        /** Returns false if the connection must be closed in place of forwarding this frame. */
        boolean accepts(ByteBuffer frame);
    }

    /** Forwards frames, each with its length before it, until one side closes its connection. Then it closes both. */
    private static void copy(Socket from, Socket to, Filter filter) throws IOException {
        try (from; to) {
            var in = new DataInputStream(from.getInputStream());
            var out = new DataOutputStream(to.getOutputStream());
            while (true) {
                var frame = new byte[in.readInt()];
                in.readFully(frame);
                if (!filter.accepts(ByteBuffer.wrap(frame))) {
                    return;
                }
                out.write(ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(frame.length).put(frame).array());
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void start(Work work) {
        var thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // a client, the broker or the relay has closed its side
            }
        }, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
