package minibroker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Many peers and little memory. The test advances the clock; bytes and sockets are real. */
@DisplayName("Frames that need a large buffer")
class LargeFramesTest {
    private static final int LIMIT = 4 << 20;
    private static final int LARGEST_FRAME = LIMIT - 4;

    private final List<Socket> sockets = new ArrayList<>();
    private final RecordingHandler handler = new RecordingHandler();
    private final AdvancedClock clock = new AdvancedClock();
    private SocketTransport transport;
    private Transport.Listening listening;

    @BeforeEach
    void listen() throws IOException {
        transport = new SocketTransport(clock, LIMIT, Long.MAX_VALUE, 0);
        var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        listening = transport.listen(anyPort, 100 << 20, connection -> handler);
    }

    @AfterEach
    void close() throws IOException {
        transport.close();
        assertThat(transport.buffers().lentBytes()).as("lent bytes after the end").isZero();
        for (var socket : sockets) {
            socket.close();
        }
    }

    @Test
    @DisplayName("take no large buffer while they are only announced: a thousand peers do that, and others are served")
    void announcements() throws IOException {
        for (int i = 0; i < 1_000; i++) {
            write(connect(), startOf(LARGEST_FRAME, 5));
        }
        write(connect(), startOf(600_000, 600_000));
        turnUntil(() -> handler.frames.size() == 1);
        turn(20);
        assertThat(transport.buffers().lentBytes()).isZero();
        assertThat(handler.closed).isEmpty();
    }

    @Test
    @DisplayName("wait for each other when memory is short, and all of them arrive")
    void waitForEachOther() throws Exception {
        var senders = new ArrayList<CompletableFuture<Void>>();
        for (int i = 0; i < 8; i++) {
            var socket = connect();
            senders.add(CompletableFuture.runAsync(() -> {
                write(socket, startOf(3 << 20, 3 << 20));
                write(socket, startOf(5, 5));
            }, Thread.ofPlatform().daemon()::start));
        }
        turnUntil(() -> handler.frames.size() == 16);
        assertThat(handler.frames).filteredOn(frame -> frame.length() == 3 << 20).hasSize(8);
        assertThat(senders).allSatisfy(sender -> sender.get(15, TimeUnit.SECONDS));
        assertThat(handler.closed).isEmpty();
    }

    @Test
    @DisplayName("give their memory back before the response, if the handler allows it, also if the next frame has come")
    void releasedBeforeTheResponse() throws Exception {
        handler.resumesAtOnce = false;
        handler.releasesAtOnce = true;
        var senders = new ArrayList<CompletableFuture<Void>>();
        for (int i = 0; i < 8; i++) {
            var socket = connect();
            senders.add(CompletableFuture.runAsync(() -> write(socket, twice(startOf(1 << 20, 1 << 20))),
                Thread.ofPlatform().daemon()::start));
        }
        turnUntil(() -> handler.frames.size() == 8);
        turn(20);
        assertThat(handler.frames).as("the second frames wait for the responses").hasSize(8);
        assertThat(transport.buffers().lentBytes()).isZero();
        transport.close();                                   // the senders are still waiting
        assertThat(senders).allSatisfy(sender -> sender.handle((nothing, closed) -> true).get(15, TimeUnit.SECONDS));
    }

    private static byte[] twice(byte[] bytes) {
        return ByteBuffer.allocate(2 * bytes.length).put(bytes).put(bytes).array();
    }

    @Test
    @DisplayName("are cut off after ten seconds if others wait for their memory; small requests do not wait")
    void slowSenders() throws IOException {
        var slow = connect();
        write(slow, startOf(LARGEST_FRAME, 20_000));
        turnUntil(() -> transport.buffers().lentBytes() > 0);
        clock.advanceSeconds(60);
        turn(5);
        assertThat(handler.closed).as("nobody else needs the memory").isEmpty();

        write(connect(), startOf(600_000, 600_000));
        write(connect(), startOf(800, 800));
        turnUntil(() -> handler.frames.size() == 1);
        assertThat(handler.frames.get(0)).hasSize(800);
        turnUntil(() -> {
            clock.advanceSeconds(1);
            return handler.frames.size() == 2;
        });
        assertThat(handler.frames.get(1)).hasSize(600_000);
        assertThat(handler.closed).singleElement().asString().contains("others wait for the memory");
    }

    @Test
    @DisplayName("end their connection at the first four bytes if there could never be memory for them")
    void tooLarge() throws IOException {
        write(connect(), startOf(LARGEST_FRAME + 1, 0));
        turnUntil(() -> !handler.closed.isEmpty());
        assertThat(handler.closed.get(0)).contains("4194301 bytes", "0 to 4194300 are allowed");
    }

    // ---- scenario language ----

    /** A frame that announces {@code length} bytes, and the first {@code sent} of them. */
    private static byte[] startOf(int length, int sent) {
        return ByteBuffer.allocate(4 + sent).putInt(length).array();
    }

    private void turn(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            transport.poll(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    private Socket connect() throws IOException {
        var socket = new Socket(listening.address().getAddress(), listening.address().getPort());
        sockets.add(socket);
        transport.poll(0);
        return socket;
    }

    private static void write(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void turnUntil(BooleanSupplier done) throws IOException {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
        while (!done.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited for too long").isLessThan(deadline);
            transport.poll(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }
}
