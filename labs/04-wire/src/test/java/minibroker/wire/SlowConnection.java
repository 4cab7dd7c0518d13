package minibroker.wire;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import minibroker.runtime.Connection;
import minibroker.runtime.OutgoingFrame;

/** A connection whose client reads a response only when a check calls {@link #read}, or always. */
final class SlowConnection implements Connection {
    final List<OutgoingFrame> sent = new ArrayList<>();
    boolean clientReads;                           // all bytes are sent before send() returns
    int resumed;
    int closed;
    String closedBecause;                          // null while it is open

    private final Queue<OutgoingFrame> waiting = new ArrayDeque<>();

    /** The client reads all responses that wait, so their bytes can be sent. */
    void read() {
        for (var frame = waiting.poll(); frame != null; frame = waiting.poll()) {
            sent.add(frame);
            frame.release();
        }
    }

    /** Everything that a call can change. */
    String state() {
        return "%d responses, %d times resume, %d times close".formatted(sent.size() + waiting.size(), resumed, closed);
    }

    @Override
    public void send(OutgoingFrame frame) {
        waiting.add(frame);
        if (clientReads) {
            read();
        }
    }

    @Override
    public void resume() {
        resumed++;
    }

    @Override
    public void close(String why) {
        closed++;
        closedBecause = why;
    }

    @Override
    public String id() {
        return "127.0.0.1:9092-127.0.0.1:50000-0";
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return new InetSocketAddress("127.0.0.1", 50_000);
    }
}
