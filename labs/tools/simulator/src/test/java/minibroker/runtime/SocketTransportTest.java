package minibroker.runtime;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@DisplayName("The real network")
class SocketTransportTest extends TransportContract {
    private static final long TEN_MS = TimeUnit.MILLISECONDS.toNanos(10);

    private final SystemClock clock = new SystemClock();
    private final List<Connection> accepted = new ArrayList<>();
    private SocketTransport transport;
    private Socket peer;

    @BeforeEach
    void open() throws IOException {
        transport = new SocketTransport(clock);
    }

    @AfterEach
    void close() throws IOException {
        transport.close();
        if (peer != null) {
            peer.close();
        }
    }

    @Test
    @DisplayName("tries the next address of a host name if one refuses")
    void nextAddress() throws IOException {
        var open = transport.listen(freeAddress(), MAX_FRAME_BYTES, connection -> server);
        var gone = transport.listen(freeAddress(), MAX_FRAME_BYTES, connection -> server);
        gone.close();
        var connection = new SocketConnection(transport, gone.address(), transport.buffers(), 100, ConnectionChannel.PLAIN);
        connection.open(List.of(gone.address(), open.address()));
        connection.send(new BytesFrame("hello"));
        turnUntil(() -> !server.frames.isEmpty() || !connection.isOpen());
        assertThat(server.frames).containsExactly("hello");
    }

    @Test
    @DisplayName("puts a frame together from single bytes")
    void frameInSingleBytes() throws IOException {
        for (byte b : frames("abc")) {
            peer().getOutputStream().write(b);
            transport.poll(TEN_MS);
        }
        turnUntil(() -> server.frames.size() == 1);
        assertThat(server.frames).containsExactly("abc");
    }

    @Test
    @DisplayName("delivers all frames that one read brings, in order, empty ones too")
    void manyFramesInOneWrite() throws IOException {
        var bodies = new String[100];
        for (int i = 0; i < bodies.length; i++) {
            bodies[i] = "x".repeat(i * 7);
        }
        peer().getOutputStream().write(frames(bodies));
        turnUntil(() -> server.frames.size() == bodies.length);
        assertThat(server.frames).containsExactly(bodies);
    }

    @Test
    @DisplayName("keeps the bytes of a frame still while it is handled, although more come in")
    void frameStaysStill() throws IOException {
        var held = new ArrayList<ByteBuffer>();
        FrameHandler holds = (connection, frame) -> held.add(frame);
        var holding = new SocketTransport(clock);
        var client = connectedTo(holding, holds);
        client.getOutputStream().write(frames("a".repeat(10_000), "b".repeat(10_000)));
        turnUntil(holding, () -> held.size() == 1);
        holding.poll(TEN_MS);
        assertThat(text(held.get(0))).isEqualTo("a".repeat(10_000));
        holding.close();
    }

    @Test
    @DisplayName("delivers the remaining frames of a peer that has left, if the handler has paused reading")
    void pausedReading() throws IOException {
        server.resumesAtOnce = false;
        peer().getOutputStream().write(frames("one", "two"));
        turnUntil(() -> server.frames.size() == 1);
        server.connection.pauseReading();

        peer.close();
        letPass();
        assertThat(server.closed).isEmpty();

        server.resumesAtOnce = true;
        server.connection.resume();
        turnUntil(() -> !server.closed.isEmpty());
        assertThat(server.frames).containsExactly("one", "two");
    }

    @Test
    @DisplayName("lets the other connections have their turn after a frame that has taken long")
    void slowFrames() throws IOException {
        var time = new AdvancedClock();
        var handled = new ArrayList<String>();
        FrameHandler slow = (connection, frame) -> {
            handled.add(text(frame));
            time.advanceSeconds(1);
            connection.resume();
        };
        try (var busy = new SocketTransport(time); var client = connectedTo(busy, slow)) {
            client.getOutputStream().write(frames("1", "2", "3", "4"));
            turnUntil(busy, () -> !handled.isEmpty());
            assertThat(handled).hasSizeLessThan(3);
            turnUntil(busy, () -> handled.size() == 4);
        }
    }

    @Test
    @DisplayName("closes a connection that announces a frame that is negative or too large, and says the length")
    void refusesImpossibleLengths() throws IOException {
        peer().getOutputStream().write(ByteBuffer.allocate(4).putInt(-1).array());
        turnUntil(() -> server.closed.size() == 1);
        peer = null;
        peer().getOutputStream().write(ByteBuffer.allocate(4).putInt(MAX_FRAME_BYTES + 1).array());
        turnUntil(() -> server.closed.size() == 2);
        assertThat(server.closed.get(0)).contains("-1");
        assertThat(server.closed.get(1)).contains(String.valueOf(MAX_FRAME_BYTES + 1));
        assertThat(peer.getInputStream().read()).as("the peer sees the end").isEqualTo(-1);
    }

    @Test
    @DisplayName("sends large answers through a slow reader, in order, and releases each exactly once")
    void slowReader() throws Exception {
        peer().getOutputStream().write(frames("hello"));
        turnUntil(() -> server.frames.size() == 1);
        var large = new byte[5 << 20];
        new Random(1).nextBytes(large);
        var answers = List.of(new BytesFrame(large), new BytesFrame("after"), new BytesFrame(large));
        answers.forEach(server.connection::send);
        assertThat(answers.get(2).releases).as("no socket takes that much at once").isZero();

        var received = CompletableFuture.supplyAsync(() -> List.of(receive(), receive(), receive()));
        turnUntil(received::isDone);
        assertThat(received.get()).containsExactly(large, "after".getBytes(), large);
        assertThat(answers).allSatisfy(answer -> assertThat(answer.releases).isEqualTo(1));
    }

    @Test
    @DisplayName("answers to frames that came together arrive in order, large ones between small ones, and each is released once")
    void answersToManyFrames() throws Exception {
        var answers = new ArrayList<BytesFrame>();
        FrameHandler answering = (connection, frame) -> {
            var length = Integer.parseInt(text(frame));
            answers.add(new BytesFrame("x".repeat(length)) {
                @Override
                public void release() {
                    super.release();
                    connection.resume();
                }
            });
            connection.send(answers.get(answers.size() - 1));
        };
        var lengths = new String[200];
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = String.valueOf(i % 7 == 0 ? 3_000 * i : i);
        }
        try (var client = connectedTo(transport, answering)) {
            client.getOutputStream().write(frames(lengths));
            var received = CompletableFuture.supplyAsync(() -> receive(client, lengths.length));
            turnUntil(received::isDone);
            assertThat(received.get()).extracting(bytes -> String.valueOf(bytes.length)).containsExactly(lengths);
            assertThat(answers).allSatisfy(answer -> assertThat(answer.releases).isEqualTo(1));
        }
    }

    @Test
    @DisplayName("garbage behind good frames ends the connection, and their answers arrive before it ends")
    void answersBeforeTheEnd() throws IOException {
        FrameHandler echoing = (connection, frame) -> {
            connection.send(new BytesFrame(text(frame)));
            connection.resume();
        };
        try (var client = connectedTo(transport, echoing)) {
            client.getOutputStream().write(frames("one", "two"));
            client.getOutputStream().write(ByteBuffer.allocate(4).putInt(-1).array());
            turnUntil(() -> available(client) == frames("one", "two").length);
            assertThat(receive(client, 2)).extracting(String::new).containsExactly("one", "two");
            letPass();
            assertThat(client.getInputStream().read()).as("and then the end").isEqualTo(-1);
        }
    }

    @Test
    @DisplayName("a handler that closes another connection half-way through several frames mixes up no answers")
    void closesAnotherConnection() throws IOException {
        FrameHandler handler = (connection, frame) -> {
            if (text(frame).equals("close the other")) {
                accepted.get(0).close("by the other");
            }
            connection.send(new BytesFrame(text(frame)));
            connection.resume();
        };
        try (var first = connectedTo(transport, handler); var second = connectedTo(transport, handler)) {
            second.getOutputStream().write(frames("one", "close the other", "three"));
            turnUntil(() -> available(second) == frames("one", "close the other", "three").length);
            assertThat(receive(second, 3)).extracting(String::new).containsExactly("one", "close the other", "three");
            assertThat(first.getInputStream().read()).as("no answer, but the end").isEqualTo(-1);
        }
    }

    @Test
    @DisplayName("a handler that throws, or runs out of memory, loses only its connection; another Error ends the loop")
    void throwingHandler() throws IOException {
        FrameHandler throwing = new FrameHandler() {
            @Override
            public void frame(Connection connection, ByteBuffer frame) {
                if (text(frame).equals("todo")) {
                    throw new TodoError("step 3");
                } else if (text(frame).equals("huge")) {
                    throw new OutOfMemoryError("a line of the answer for each of a hundred thousand names");
                }
                throw new IllegalStateException("handler is broken");
            }

            @Override
            public void closed(Connection connection, String why) {
                server.closed(connection, why);
            }
        };
        connectedTo(transport, throwing).getOutputStream().write(frames("x"));
        turnUntil(() -> server.closed.size() == 1);
        connectedTo(transport, throwing).getOutputStream().write(frames("huge"));
        turnUntil(() -> server.closed.size() == 2);
        assertThat(server.closed.get(0)).contains("handler is broken");
        assertThat(server.closed.get(1)).contains("OutOfMemoryError");
        peer().getOutputStream().write(frames("still here"));
        turnUntil(() -> server.frames.size() == 1);

        connectedTo(transport, throwing).getOutputStream().write(frames("todo"));
        assertThatThrownBy(() -> turnUntil(() -> false)).isInstanceOf(TodoError.class).hasMessage("step 3");
    }

    @Test
    @DisplayName("survives a storm of garbage, gives all memory back, and goes on serving")
    void garbage() throws IOException {
        var seed = 42L;
        var random = new Random(seed);
        var listening = transport.listen(anyPort(), MAX_FRAME_BYTES, connection -> server);
        for (int i = 0; i < 200; i++) {
            var bytes = new byte[1 + random.nextInt(40_000)];
            random.nextBytes(bytes);
            bytes[0] = (byte) random.nextInt(-2, 2);               // lengths that are just possible, and just not
            try (var storm = new Socket(listening.address().getAddress(), listening.address().getPort())) {
                write(storm, bytes);
                transport.poll(0);
            }
        }
        turnUntil(() -> server.closed.size() == 200);
        assertThat(transport.buffers().lentBytes()).as("seed %d", seed).isZero();
        peer().getOutputStream().write(frames("still here"));
        turnUntil(() -> server.frames.contains("still here"));
    }

    @Test
    @DisplayName("closes who is silent for too long, but not who waits for an answer")
    void closesIdleConnections() throws IOException {
        var impatient = new SocketTransport(clock, 4 << 20, Long.MAX_VALUE, TimeUnit.MILLISECONDS.toNanos(50));
        var waiting = new RecordingHandler();
        waiting.resumesAtOnce = false;
        connectedTo(impatient, waiting).getOutputStream().write(frames("long poll"));
        connectedTo(impatient, server);
        turnUntil(impatient, () -> server.closed.size() == 1);
        assertThat(server.closed).containsExactly("idle");
        assertThat(waiting.closed).isEmpty();
        impatient.close();
    }

    @Test
    @DisplayName("a client that does not read its response is idle, however much it sends")
    void closesWhoReadsNothing() throws IOException {
        var clock = new AdvancedClock();
        var impatient = new SocketTransport(clock, 4 << 20, Long.MAX_VALUE, TimeUnit.SECONDS.toNanos(60));
        var answering = new RecordingHandler();
        answering.resumesAtOnce = false;                           // as a conversation: the next request after the answer
        var deaf = connectedTo(impatient, answering);
        deaf.getOutputStream().write(frames("everything, please"));
        turnUntil(impatient, () -> answering.frames.size() == 1);
        var answer = new BytesFrame(new byte[20 << 20]);
        answering.connection.send(answer);
        turnUntil(impatient, () -> {
            clock.advanceSeconds(10);
            write(deaf, new byte[1]);
            return answering.closed.size() == 1;
        });
        assertThat(answering.closed).containsExactly("idle");
        assertThat(answer.releases).as("its segments may go").isEqualTo(1);
        impatient.close();
    }

    @Test
    @DisplayName("closes the clients that have read nothing for longest when unread responses take too much memory")
    void closesTheSlowestReaders() throws IOException {
        var clock = new AdvancedClock();
        var narrow = new SocketTransport(clock, 4 << 20, 50 << 20, 0);
        var deaf = new ArrayList<RecordingHandler>();
        var answers = new ArrayList<BytesFrame>();
        var peers = new ArrayList<Socket>();                       // a socket that nobody holds is closed by the collector
        for (int i = 0; i < 4; i++) {
            var answering = new RecordingHandler();
            answering.resumesAtOnce = false;
            deaf.add(answering);
            peers.add(connectedTo(narrow, answering));
            peers.get(i).getOutputStream().write(frames("everything, please"));
            turnUntil(narrow, () -> answering.frames.size() == 1);
            clock.advanceSeconds(1);
            narrow.poll(0);
            answers.add(new BytesFrame(new byte[20 << 20]));
            answering.connection.send(answers.get(i));
        }
        narrow.poll(0);
        assertThat(deaf).extracting(handler -> handler.closed.size()).as("two answers fit into 50 MiB").containsExactly(1, 1, 0, 0);
        assertThat(deaf.get(0).closed).containsExactly("it does not read its response, and others need the memory");
        assertThat(answers).extracting(answer -> answer.releases).containsExactly(1, 1, 0, 0);

        var huge = new RecordingHandler();
        huge.resumesAtOnce = false;
        peers.add(connectedTo(narrow, huge));
        peers.get(4).getOutputStream().write(frames("everything, please"));
        turnUntil(narrow, () -> huge.frames.size() == 1);
        huge.connection.send(new BytesFrame(new byte[80 << 20]));
        narrow.poll(0);
        assertThat(deaf).extracting(handler -> handler.closed.size()).containsExactly(1, 1, 1, 1);
        assertThat(huge.closed).as("alone, it may be as large as it is").isEmpty();
        narrow.close();
        for (var deafPeer : peers) {
            deafPeer.close();
        }
    }

    @Test
    @DisplayName("forgets the memory of answers that were read, and of connections that have gone")
    void readAnswersDoNotCount() throws Exception {
        var narrow = new SocketTransport(clock, 4 << 20, 50 << 20, 0);
        var answering = new RecordingHandler();
        var reads = connectedTo(narrow, answering);
        for (int i = 1; i <= 5; i++) {
            var question = i;
            reads.getOutputStream().write(frames("again"));
            turnUntil(narrow, () -> answering.frames.size() == question);
            var answer = new BytesFrame(new byte[20 << 20]);
            answering.connection.send(answer);
            var read = CompletableFuture.runAsync(() -> skip(reads, 4 + (20 << 20)));
            turnUntil(narrow, () -> answer.releases == 1 && read.isDone());
        }
        assertThat(narrow.unsentBytes()).isZero();
        var leaves = new RecordingHandler();
        var gone = connectedTo(narrow, leaves);
        gone.getOutputStream().write(frames("everything, please"));
        turnUntil(narrow, () -> leaves.frames.size() == 1);
        leaves.connection.send(new BytesFrame(new byte[20 << 20]));
        assertThat(narrow.unsentBytes()).isPositive();
        leaves.connection.close("test");
        assertThat(narrow.unsentBytes()).isZero();
        assertThat(answering.closed).isEmpty();
        narrow.close();
        reads.close();
        gone.close();
    }

    private static void skip(Socket socket, int bytes) {
        try {
            socket.getInputStream().skipNBytes(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @DisplayName("whoever stops reading half-way through an answer is closed; half an hour of long poll before does not count")
    void theWaitForUsIsNotIdleness() throws IOException {
        var clock = new AdvancedClock();
        var impatient = new SocketTransport(clock, 4 << 20, Long.MAX_VALUE, TimeUnit.SECONDS.toNanos(60));
        var answering = new RecordingHandler();
        answering.resumesAtOnce = false;
        var halfway = connectedTo(impatient, answering);
        halfway.getOutputStream().write(frames("long poll"));
        turnUntil(impatient, () -> answering.frames.size() == 1);
        clock.advanceSeconds(1800);
        impatient.poll(0);
        answering.connection.send(new BytesFrame(new byte[20 << 20]));
        impatient.poll(0);
        assertThat(answering.closed).as("it had nothing to read until now").isEmpty();
        turnUntil(impatient, () -> {
            clock.advanceSeconds(10);
            return answering.closed.size() == 1;
        });
        assertThat(answering.closed).containsExactly("idle");
        impatient.close();
        halfway.close();
    }

    @Test
    @DisplayName("an answer on its way reaches a peer that has said its last word")
    void halfClosed() throws Exception {
        server.resumesAtOnce = false;
        peer().getOutputStream().write(frames("one question"));
        turnUntil(() -> server.frames.size() == 1);
        var large = new byte[20 << 20];
        server.connection.send(new BytesFrame(large));
        peer.shutdownOutput();
        letPass();
        var received = CompletableFuture.supplyAsync(this::receive);
        turnUntil(received::isDone);
        assertThat(received.get()).isEqualTo(large);
    }

    @Test
    @DisplayName("a wake-up from another thread ends a poll without a deadline; none is lost")
    void wakeup() throws Exception {
        var clock = new AdvancedClock();
        var sleepy = new SocketTransport(clock, 4 << 20, Long.MAX_VALUE, 0);
        sleepy.poll(0);
        clock.advanceSeconds(-3_600);      // otherwise a poll ends after a second, and nobody would notice a lost wake-up
        for (int i = 0; i < 200; i++) {
            var waker = CompletableFuture.runAsync(sleepy::wakeup);
            sleepy.poll(Long.MAX_VALUE);
            waker.get();
            sleepy.poll(0);
        }
        sleepy.wakeup();
        var waited = sleepy.poll(Long.MAX_VALUE);
        assertThat(waited).as("a wake-up before the poll ends it at once").isLessThan(TimeUnit.SECONDS.toNanos(5));
        sleepy.close();
    }

    // ---- scenario language ----

    @Override
    protected Transport serverTransport() {
        return transport;
    }

    @Override
    protected Transport clientTransport() {
        return transport;                  // one loop may be both ends
    }

    @Override
    protected InetSocketAddress freeAddress() {
        return anyPort();
    }

    @Override
    protected void letPass() throws IOException {
        for (int i = 0; i < 5; i++) {
            transport.poll(TEN_MS);
        }
    }

    /** A bare socket at the other end, for bytes that no transport of ours would send. */
    private Socket peer() throws IOException {
        if (peer == null) {
            peer = connectedTo(transport, server);
        }
        return peer;
    }

    private Socket connectedTo(SocketTransport transport, FrameHandler handler) throws IOException {
        var listening = transport.listen(anyPort(), MAX_FRAME_BYTES, connection -> {
            accepted.add(connection);
            return handler;
        });
        var before = accepted.size();
        var socket = new Socket(listening.address().getAddress(), listening.address().getPort());
        turnUntil(transport, () -> accepted.size() > before);
        return socket;
    }

    private static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    @Override
    protected void turnUntil(BooleanSupplier done) throws IOException {
        turnUntil(transport, done);
    }

    private static void turnUntil(SocketTransport transport, BooleanSupplier done) throws IOException {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
        while (!done.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited for too long").isLessThan(deadline);
            transport.poll(TEN_MS);
        }
    }

    private static byte[] frames(String... bodies) {
        var bytes = ByteBuffer.allocate(List.of(bodies).stream().mapToInt(body -> 4 + body.length()).sum());
        List.of(bodies).forEach(body -> bytes.putInt(body.length()).put(body.getBytes()));
        return bytes.array();
    }

    private byte[] receive() {
        return receive(peer, 1).get(0);
    }

    private static List<byte[]> receive(Socket socket, int count) {
        try {
            var in = new DataInputStream(socket.getInputStream());
            var bodies = new ArrayList<byte[]>();
            while (bodies.size() < count) {
                bodies.add(in.readNBytes(in.readInt()));
            }
            return bodies;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static int available(Socket socket) {
        try {
            return socket.getInputStream().available();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void write(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String text(ByteBuffer frame) {
        return StandardCharsets.UTF_8.decode(frame.duplicate()).toString();
    }
}
