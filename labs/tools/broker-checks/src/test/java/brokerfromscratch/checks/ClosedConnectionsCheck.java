package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Patience;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whoever writes a client sees only that its connection has ended; the reason is in the broker's log. */
@Tag("mini-broker-only")
@DisplayName("The log of a broker")
@Timeout(120)
@Tag("long")
class ClosedConnectionsCheck {
    private static final String LINE = "closed connection";

    @TempDir
    private Path folder;
    private SmallBroker broker;

    @BeforeEach
    void givenABroker() throws Exception {
        broker = SmallBroker.start(folder, folder.resolve("data"));
    }

    @AfterEach
    void end() throws Exception {
        broker.close();
    }

    @Test
    @DisplayName("says why a connection was closed, a few times a minute")
    void saysWhy() throws Exception {
        sendUntilClosed("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        sendUntilClosed(ByteBuffer.allocate(12).putInt(8).putShort((short) 9_999).array());
        for (int i = 0; i < 100; i++) {
            sendUntilClosed(new byte[] {-1, -1, -1, -1});
        }
        Patience.await("the log has ten such lines").until(() -> broker.linesWith(LINE) >= 10);
        assertThat(broker.words()).contains("a frame announces 1195725856 bytes", "not a request that this broker understands");
        assertThat(broker.linesWith(LINE)).as(broker.words()).isLessThanOrEqualTo(20);      // a minute may end meanwhile
    }

    @Test
    @DisplayName("does not mention clients that leave, in order or not")
    void isSilentAboutOthers() throws Exception {
        try (var clients = Clients.of(broker.address())) {
            clients.createTopic("readings", 1);
            clients.producer().send(new ProducerRecord<>("readings", "v")).get();
            var consumer = clients.consumer();
            consumer.assign(List.of(new TopicPartition("readings", 0)));
            consumer.seekToBeginning(consumer.assignment());
            consumer.poll(Duration.ofMillis(200));                     // a long poll is under way when it closes
        }
        connect().close();
        try (var reset = connect()) {
            reset.setSoLinger(true, 0);
            reset.getOutputStream().write(0);
        }
        sendUntilClosed(new byte[] {-1, -1, -1, -1});                  // the broker has seen all others go before this one
        Patience.await("the log has such a line").until(() -> broker.linesWith(LINE) > 0);
        assertThat(broker.linesWith(LINE)).as(broker.words()).isEqualTo(1);
    }

    private void sendUntilClosed(byte[] bytes) throws Exception {
        try (var socket = connect()) {
            socket.getOutputStream().write(bytes);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    private Socket connect() throws Exception {
        return new Socket(InetAddress.getLoopbackAddress(), broker.port());
    }
}
