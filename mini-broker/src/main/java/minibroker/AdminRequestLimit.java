package minibroker;

import java.util.ArrayDeque;
import java.util.Queue;
import minibroker.runtime.EventLoop;
import minibroker.wire.ApiHandler;
import minibroker.wire.WatchedResponder;

/**
 * Limits the heap that large admin requests take together. They can wait for seconds, and a parsed one is many times as large as
 * its frame. So while the limit is reached, further ones aren't parsed, and wait as {@link QueuedRequests}.
 *
 * <p>Requests of medium size have a line of their own, so that they don't wait for a huge one. Loop thread only.
 */
final class AdminRequestLimit {
    /** A request up to this size never waits, and doesn't count. */
    static final int SMALL_BYTES = 4 << 10;
    static final int MEDIUM_BYTES = 64 << 10;
    /** An estimate for a list of short names, with the result of each. */
    static final int HEAP_BYTES_PER_FRAME_BYTE = 32;
    /** The default of a client's {@code request.timeout.ms}. */
    static final int LONGEST_WAIT_MS = 30_000;

    private record Waiting(int frameBytes, Runnable handle, EventLoop.Timer timeout) {}

    private final EventLoop loop;
    private final Line medium;
    private final Line large;
    private int arrivingBytes;                                  // 0 unless an admitted frame is on its way to its handler

    AdminRequestLimit(EventLoop loop, long heapBytes) {
        this.loop = loop;
        this.medium = new Line(heapBytes / 2);
        this.large = new Line(heapBytes / 2);
    }

    /**
     * Runs {@code handle}, which parses a frame and calls its handler, as soon as there is room.
     *
     * @param giveUp runs instead if that takes too long
     */
    void admit(int frameBytes, Runnable handle, Runnable giveUp) {
        if (frameBytes <= SMALL_BYTES) {
            handle.run();
        } else {
            lineFor(frameBytes).add(frameBytes, handle, giveUp);
        }
    }

    /** Returns a handler that counts an admitted request until it ends, because a request outlives its client's connection. */
    ApiHandler around(ApiHandler next) {
        return (context, request, reply) -> {
            var share = new Share(lineFor(arrivingBytes), arrivingBytes);
            reply.whenFailed(failure -> share.giveBack());
            next.handle(context, request, new WatchedResponder(reply, (response, send) -> {
                share.giveBack();
                send.run();
            }));
        };
    }

    private Line lineFor(int frameBytes) {
        return frameBytes <= MEDIUM_BYTES ? medium : large;
    }

    /** Admits requests in order while any of its bytes are free, so even a request that exceeds them all gets its turn. */
    private final class Line {
        private final Queue<Waiting> waiting = new ArrayDeque<>();
        private long freeFrameBytes;

        Line(long heapBytes) {
            this.freeFrameBytes = heapBytes / HEAP_BYTES_PER_FRAME_BYTE;
        }

        void add(int frameBytes, Runnable handle, Runnable giveUp) {
            waiting.add(new Waiting(frameBytes, handle, loop.schedule(LONGEST_WAIT_MS, () -> {
                waiting.remove();                               // all wait equally long, so this one is the first
                giveUp.run();
            })));
            admitNext();
        }

        /** Admits one request in each turn, because parsing it takes a while. */
        void admitNext() {
            if (freeFrameBytes > 0 && !waiting.isEmpty()) {
                var next = waiting.remove();
                next.timeout().cancel();
                arrivingBytes = next.frameBytes();
                next.handle().run();
                arrivingBytes = 0;
                loop.submit(this::admitNext);
            }
        }
    }

    /** What one request takes of its line's bytes. */
    private final class Share {
        private final Line line;
        private int frameBytes;

        Share(Line line, int frameBytes) {
            this.line = line;
            this.frameBytes = frameBytes;
            line.freeFrameBytes -= frameBytes;
        }

        void giveBack() {
            if (frameBytes > 0) {
                line.freeFrameBytes += frameBytes;
                frameBytes = 0;
                loop.submit(line::admitNext);
            }
        }
    }
}
