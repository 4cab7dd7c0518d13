package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only node 1 runs, and the test plays node 2. */
@Tag("long")
@DisplayName("A node of a cluster")
class OneOfThreeTest {
    private static final int TERM = 1_000;

    private Nodes nodes;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        nodes = new Nodes(folder, 3);
        nodes.start(List.of(1));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    @DisplayName("disconnects a producer with acks=0 unless it leads")
    void acksZero() throws IOException {
        var produce = new ProduceRequest(new ProduceRequestData().setAcks((short) 0), (short) 7);

        assertThatThrownBy(() -> ask(produce)).isInstanceOf(EOFException.class);
        awaitOutput("Disconnecting a producer with acks=0");
    }

    @Test
    @DisplayName("disconnects such a producer after an error in one partition, even as the only node")
    void acksZeroToUnknownTopic(@TempDir Path folder) throws IOException {
        nodes.close();
        nodes = new Nodes(folder, 1);
        nodes.start();
        var data = new ProduceRequestData().setAcks((short) 0);
        data.topicData().add(new ProduceRequestData.TopicProduceData().setName("absent")
            .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData())));

        assertThatThrownBy(() -> ask(new ProduceRequest(data, (short) 7))).isInstanceOf(EOFException.class);
        awaitOutput("Disconnecting a producer with acks=0");
    }

    @Test
    @DisplayName("reports a short message and a short answer, and keeps running")
    void shortMessages() throws IOException {
        assertThatThrownBy(() -> exchange(nodes.voterPort(1), new byte[1])).isInstanceOf(EOFException.class);
        awaitOutput("a message is damaged");

        try (var socket = acceptAsNode2()) {
            Frames.write(new DataOutputStream(socket.getOutputStream()), new byte[1]);
            awaitOutput("Cannot talk to node 2: java.io.IOException: a message is damaged");
        }
        assertThat(nodes.process(1).isAlive()).isTrue();
    }

    @Test
    @DisplayName("calls no topic unknown before it has what was committed at its start")
    void catchesUp() throws IOException {
        var metadata = new MetadataRequest.Builder(List.of("readings"), false).build((short) 8);
        // The first request loads classes, which can take longer than an election timeout.
        ask(metadata);

        append(new Excerpt(0, 0, 2, List.of(new Entry(TERM, new byte[0]))));
        assertThat(ask(metadata).errorCounts()).containsKey(Errors.LEADER_NOT_AVAILABLE);

        append(new Excerpt(1, TERM, 2, List.of(new Entry(2 * TERM, new byte[0]))));
        assertThat(ask(metadata).errorCounts()).containsKey(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    @DisplayName("reports an unknown host name, and connects when it appears")
    void lateName() throws IOException {
        awaitOutput("Cannot talk to node 2: java.net.UnknownHostException");

        try (var socket = acceptAsNode2()) {
            assertThat(Message.decode(Frames.read(new DataInputStream(socket.getInputStream()))).sender().id()).isEqualTo(1);
        }
    }

    private Socket acceptAsNode2() throws IOException {
        try (var listener = new ServerSocket(nodes.voterPort(2), 0, InetAddress.getByName("127.0.0.1"))) {
            nodes.publishNames(List.of(1, 2));
            listener.setSoTimeout((int) Nodes.TIMEOUT.toMillis());
            return listener.accept();
        }
    }

    private void append(Excerpt excerpt) throws IOException {
        var sender = new Node(2, "127.0.0.1", nodes.clientPort(2));
        var message = new Message(Message.Kind.APPEND, sender, excerpt.entries().get(0).term(), excerpt);
        exchange(nodes.voterPort(1), message.toBytes());
    }

    private AbstractResponse ask(AbstractRequest request) throws IOException {
        var header = new RequestHeader(request.apiKey(), request.version(), "test", 1);
        var response = exchange(nodes.clientPort(1), Utils.toArray(request.serializeWithHeader(header)));
        return AbstractResponse.parseResponse(ByteBuffer.wrap(response), header);
    }

    private static byte[] exchange(int port, byte[] frame) throws IOException {
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout((int) Nodes.TIMEOUT.toMillis());
            Frames.write(new DataOutputStream(socket.getOutputStream()), frame);
            return Frames.read(new DataInputStream(socket.getInputStream()));
        }
    }

    private void awaitOutput(String text) {
        await().atMost(Nodes.TIMEOUT).until(() -> nodes.output(1), printed -> printed.contains(text));
    }
}
