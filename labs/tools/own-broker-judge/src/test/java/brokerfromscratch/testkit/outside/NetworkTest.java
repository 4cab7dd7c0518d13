package brokerfromscratch.testkit.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The network between the nodes")
class NetworkTest {
    private static final int SILENCE_MS = 50;
    private static final int NEVER_MS = 60_000;

    private Network network;
    private ServerSocket node2;

    @BeforeEach
    void open() throws IOException {
        network = new Network(3);
        node2 = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
        node2.setSoTimeout(NEVER_MS);
        network.open(2, node2.getLocalPort());
    }

    @AfterEach
    void close() throws IOException {
        network.close();
        node2.close();
    }

    @Test
    @DisplayName("cuts one direction of a connection, and leaves the other one and the other nodes alone")
    void oneWay() throws IOException {
        try (var of1 = callFrom(1); var from1 = node2.accept(); var of3 = callFrom(3); var from3 = node2.accept()) {
            network.cut(Set.of(), Set.of(1));

            of1.getOutputStream().write(1);
            from1.getOutputStream().write(2);
            from3.getOutputStream().write(3);

            assertThat(read(from1, NEVER_MS)).isEqualTo(1);
            assertThat(read(of3, NEVER_MS)).isEqualTo(3);
            assertThatThrownBy(() -> read(of1, SILENCE_MS)).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    @DisplayName("is silent during a cut, and then delivers what a node has sent before it gave up")
    void late() throws IOException {
        try (var caller = callFrom(1); var called = node2.accept()) {
            network.cut(Set.of(1), Set.of(1));
            caller.getOutputStream().write(7);
            caller.shutdownOutput();
            assertThatThrownBy(() -> read(called, SILENCE_MS)).isInstanceOf(SocketTimeoutException.class);

            network.cut(Set.of(), Set.of());

            assertThat(read(called, NEVER_MS)).isEqualTo(7);
        }
    }

    @Test
    @DisplayName("delays a message by at least the given time")
    void delayed() throws IOException {
        try (var caller = callFrom(1); var called = node2.accept()) {
            network.delay(Duration.ofMillis(SILENCE_MS));
            var began = System.nanoTime();

            caller.getOutputStream().write(7);

            assertThat(read(called, NEVER_MS)).isEqualTo(7);
            assertThat(Duration.ofNanos(System.nanoTime() - began).toMillis()).isGreaterThanOrEqualTo(SILENCE_MS);
        }
    }

    @Test
    @DisplayName("refuses a connection to a node that is down, but not to one that is cut off")
    void refused() throws IOException {
        network.cut(Set.of(2), Set.of(2));
        try (var caller = callFrom(1)) {
            assertThatThrownBy(() -> read(caller, SILENCE_MS)).isInstanceOf(SocketTimeoutException.class);
        }

        network.close(2);

        assertThatThrownBy(() -> callFrom(1)).isInstanceOf(ConnectException.class);
    }

    private Socket callFrom(int node) throws IOException {
        return new Socket("127.0.0.1", network.port(node, 2));
    }

    private static int read(Socket socket, int timeoutMs) throws IOException {
        socket.setSoTimeout(timeoutMs);
        return socket.getInputStream().read();
    }
}
