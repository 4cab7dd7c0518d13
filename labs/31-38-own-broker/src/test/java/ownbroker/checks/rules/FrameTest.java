package ownbroker.checks.rules;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("31")
@Tag("31-read-frame")
@DisplayName("Lab 31, step 1: Frames.read")
class FrameTest extends Scenario {
    private static final int MAX_BYTES = 100 * 1024 * 1024;
    private static final byte[] REQUEST = request("readings");
    private static final String WHOLE = "The caller parses what you return as one complete request.";

    @Test
    @Order(1)
    @DisplayName("a request that arrives in one piece is returned without its length")
    void whole() {
        tell("A client sends a request of %d bytes, and waits for the response.", REQUEST.length);
        expectFrame(new Arrivals().add(framed(REQUEST)), REQUEST, WHOLE);
    }

    @Test
    @Order(2)
    @DisplayName("a request that arrives in pieces is returned complete")
    void pieces() {
        tell("A request has %d bytes. The network delivers its length and 10 of them, and the rest a moment later.",
            REQUEST.length);
        expectFrame(new Arrivals().add(framed(REQUEST), 14), REQUEST,
            "The broker would parse half a request, and take the other half for the next length.");
        startOver();
        tell("The network delivers two bytes of the length first, and then the rest.");
        expectFrame(new Arrivals().add(framed(REQUEST), 2), REQUEST, "The length can be cut, too.");
    }

    @Test
    @Order(3)
    @DisplayName("the bytes after a frame stay in the stream")
    void following() {
        var frames = List.of(REQUEST, new byte[0], request("alarms"));
        var together = ByteBuffer.allocate(frames.stream().mapToInt(frame -> Integer.BYTES + frame.length).sum());
        frames.forEach(frame -> together.put(framed(frame)));
        var connection = new Arrivals().add(together.array());
        tell("Three frames arrive together.");
        for (var frame : frames) {
            tell("The next one has %d bytes.", frame.length);
            expectFrame(connection, frame, "Each call returns the next frame. An empty one is valid: lab 38 sends those.");
        }
    }

    @Test
    @Order(4)
    @DisplayName("an impossible length is refused immediately")
    void browser() {
        tell("A browser connects by mistake, and sends \"GET / HTTP/1.1\". As an int, its first four bytes are 1195725856.");
        expectRefusal("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
            "A few such visitors would fill the heap, and that stops the broker for all its clients.");
        for (int length : List.of(MAX_BYTES + 1, -1, Integer.MIN_VALUE)) {
            startOver();
            tell("A client sends the length %d, and MAX_BYTES is %d.", length, MAX_BYTES);
            expectRefusal(lengthOnly(length), "No frame has this length, and the callers of read expect only an IOException.");
        }
    }

    @Test
    @Order(5)
    @DisplayName("a client that hangs up causes an EOFException")
    void hangUp() {
        tell("A client announces %d bytes, sends 10 of them, and hangs up.", REQUEST.length);
        expectEnd(Arrays.copyOf(framed(REQUEST), 14));
        startOver();
        tell("A client hangs up without sending anything.");
        expectEnd(new byte[0]);
    }

    @Test
    @Order(6)
    @DisplayName("a large frame is as good as a small one")
    void large() {
        var frame = new byte[32 * 1024 * 1024];
        frame[frame.length - 1] = 1;
        tell("A frame of 32 MB arrives in three pieces.");
        expectFrame(new Arrivals().add(lengthOnly(frame.length)).add(frame, 1_000, 70_000), frame,
            "From lab 37 on, a leader sends its followers frames of this size.");
    }

    @Test
    @Order(7)
    @DisplayName("each frame is found however the network cuts it, in generated situations")
    void generated() throws IOException {
        new FrameSituations(this).read();
    }

    static byte[] framed(byte[] frame) {
        return ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(frame.length).put(frame).array();
    }

    private static byte[] lengthOnly(int length) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(length).array();
    }

    void expectFrame(Arrivals connection, byte[] expected, String why) {
        var unreadAfter = connection.unread() - Integer.BYTES - expected.length;
        var outcome = read(connection);
        require(!(outcome instanceof Arrivals.Blocked), "read waits for more bytes, although it has the complete frame",
            "The client sends nothing more until it has its response, so both would wait forever.");
        require(outcome instanceof byte[], "read " + inWords(outcome), "Nothing is wrong with this frame. " + why);
        var frame = (byte[]) outcome;
        require(connection.unread() <= unreadAfter,
            "read returned while " + (connection.unread() - unreadAfter) + " bytes of the frame were still on their way", why);
        require(connection.unread() == unreadAfter, "read also took bytes of the next frame",
            "The next call would begin in the middle of that frame, or miss it.");
        expect("the number of bytes returned", expected.length, frame.length, why);
        require(Arrays.equals(expected, frame), "byte " + Arrays.mismatch(expected, frame) + " isn't the one that was sent", why);
    }

    private void expectRefusal(byte[] sent, String why) {
        var outcome = read(new Arrivals().add(sent));
        require(outcome instanceof IOException, "expected an IOException, but read " + inWords(outcome), why);
    }

    void expectEnd(byte[] sent, int... cuts) {
        var outcome = read(new Arrivals().add(sent, cuts).hangUp());
        require(!(outcome instanceof Arrivals.Blocked), "read keeps reading after the stream has ended",
            "At the end, every read returns -1 immediately. This thread would keep a processor busy forever.");
        require(outcome instanceof EOFException, "expected an EOFException, but read " + inWords(outcome),
            outcome instanceof byte[] ? "The broker would carry out a request that the client never finished."
                : "Clients hang up all the time. Only that exception tells Server to close the connection quietly.");
    }

    /** Returns the frame, or what was thrown. */
    private static Object read(Arrivals connection) {
        try {
            return Yours.callStatic("Frames", "read", new DataInputStream(connection));
        } catch (AssertionError e) {
            if (isStub(e.getCause())) {
                throw e;
            }
            return e.getCause();
        }
    }

    private static String inWords(Object outcome) {
        return switch (outcome) {
            case null -> "returned null";
            case byte[] frame -> "returned " + frame.length + " bytes";
            case Arrivals.Blocked _ -> "waits for that many bytes";
            case OutOfMemoryError _ -> "asked for more memory than the heap has";
            default -> "threw " + outcome;
        };
    }
}
