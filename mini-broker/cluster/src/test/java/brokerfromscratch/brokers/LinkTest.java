package brokerfromscratch.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LinkTest {
    private static final int SILENCE_MS = 100;

    private final BlockingQueue<String> tapped = new LinkedBlockingQueue<>();
    private ServerSocket listener;
    private Link link;
    private Socket client;
    private Socket broker;

    @BeforeEach
    void connect() throws IOException {
        listener = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));
        link = new Link(0, listener.getLocalPort(), NotingTap::new);
        client = new Socket(listener.getInetAddress(), link.port());
        broker = listener.accept();
    }

    @AfterEach
    void close() throws IOException {
        link.close();
        client.close();
        broker.close();
        listener.close();
    }

    @Test
    @DisplayName("the tap sees both directions, and that the broker has closed first")
    void tap() throws Exception {
        send(client, "?");
        assertThat(receive(broker, 1)).isEqualTo("?");
        send(broker, "!");
        broker.close();

        assertThat(client.getInputStream().readAllBytes()).asString().isEqualTo("!");
        assertThat(tapped).containsExactly("client: ?", "broker: !", "closed");
    }

    @Test
    @DisplayName("more bytes than the link holds arrive complete and in order")
    void manyBytes() throws Exception {
        var bytes = new byte[24 << 20];
        new Random(1).nextBytes(bytes);
        link.delay(Duration.ofMillis(20));
        var sent = CompletableFuture.supplyAsync(() -> send(client, bytes));

        assertThat(broker.getInputStream().readNBytes(bytes.length)).isEqualTo(sent.get());
    }

    @Test
    @DisplayName("a round trip takes the delay twice")
    void delay() throws Exception {
        link.delay(Duration.ofMillis(50));
        var began = System.nanoTime();
        send(client, "?");
        receive(broker, 1);
        send(broker, "!");
        receive(client, 1);

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }

    @Test
    @DisplayName("nothing passes a cut, and everything arrives after it is healed")
    void cutAndHeal() throws Exception {
        link.cut();
        send(client, "?");
        send(broker, "!");
        assertSilence(broker);
        assertSilence(client);

        link.heal();

        assertThat(receive(broker, 1) + receive(client, 1)).isEqualTo("?!");
    }

    @Test
    @DisplayName("what a broker sent during a cut is lost if it dies before the link is healed")
    void deathDuringCut() throws Exception {
        link.cut();
        send(broker, "last words");
        broker.close();

        assertThat(client.getInputStream().readAllBytes()).isEmpty();
    }

    @Test
    @DisplayName("a client is disconnected if the broker is down")
    void brokerDown() throws Exception {
        listener.close();

        try (var second = new Socket(listener.getInetAddress(), link.port())) {
            assertThat(second.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    @DisplayName("closing the link ends its connections, also during a cut")
    void closing() throws Exception {
        link.cut();
        link.close();

        assertThat(client.getInputStream().read()).isEqualTo(-1);
        assertThat(broker.getInputStream().read()).isEqualTo(-1);
    }

    private static void assertSilence(Socket socket) throws IOException {
        socket.setSoTimeout(SILENCE_MS);
        assertThatThrownBy(() -> receive(socket, 1)).isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout(0);
    }

    private static void send(Socket socket, String text) {
        send(socket, text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] send(Socket socket, byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            return bytes;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String receive(Socket socket, int count) throws IOException {
        return new String(socket.getInputStream().readNBytes(count), StandardCharsets.UTF_8);
    }

    /** Notes the first byte of everything that it sees. */
    private final class NotingTap implements Link.Tap {
        @Override
        public void fromClient(byte[] bytes) {
            tapped.add("client: " + (char) bytes[0]);
        }

        @Override
        public void fromBroker(byte[] bytes) {
            tapped.add("broker: " + (char) bytes[0]);
        }

        @Override
        public void closedByBroker() {
            tapped.add("closed");
        }
    }
}
