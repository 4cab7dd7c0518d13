package minibroker.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import minibroker.metadata.MetadataImage;
import minibroker.runtime.Connection;
import minibroker.runtime.FrameHandler;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A listener with SASL in virtual time. Fetch gets some bytes, and the other requests note who has sent them. */
final class TestListener {
    static final int MOST_UNFINISHED = 10;
    static final int FETCHED_BYTES = 4_000;
    private static final int PORT = 9092;

    final Simulation simulation;
    final List<String> served = new ArrayList<>();
    MetadataImage image = MetadataImage.EMPTY;
    long stepMs = 500;                     // passes after each action
    private final SimNode server;
    private final SimNode clients;
    private ClientAcceptor acceptor;

    TestListener(Simulation simulation, Map<String, String> more) {
        this.simulation = simulation;
        this.server = simulation.addNode("server");
        this.clients = simulation.addNode("clients");
        var properties = new TreeMap<>(more);
        properties.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256");
        properties.put("sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required "
                + "user_alice=\"alice-password\" user_bob=\"bob-password\";");
        var seen = new ListenerProperties("TEST", properties, new TreeSet<>(), name -> List.of());
        server.boot(node -> listen(ListenerSecurity.of(SecurityProtocol.SASL_PLAINTEXT, seen, null)));
        clients.boot(node -> {});
    }

    private void listen(ListenerSecurity security) {
        ApiHandler note = (context, request, reply) -> {
            served.add(context.request().principal.getName());
            var response = request.getErrorResponse(0, Errors.NOT_COORDINATOR.exception());
            Optional.ofNullable(response).ifPresentOrElse(reply::reply, reply::noReply);
        };
        var clock = server.env().clock();
        var table = new RequestTable().put(ApiKeys.HEARTBEAT, note).put(ApiKeys.API_VERSIONS, note)
                .put(ApiKeys.PRODUCE, new ThrottleHandler(server.loop(), clock, () -> image, 10_000, note))
                .put(ApiKeys.FETCH, new ThrottleHandler(server.loop(), clock, () -> image, 10_000, TestListener::fetch));
        var shared = new ClientAcceptor.Shared(server.loop(), clock, () -> image, null,
                (long) MOST_UNFINISHED * UnfinishedLogins.BYTES_WITHOUT_TLS);
        acceptor = new ClientAcceptor(shared, security, table);
        try {
            server.env().transport().listen(server.address(PORT), 1 << 20, acceptor);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void fetch(ApiContext context, AbstractRequest request, Responder reply) {
        var partition = new PartitionData().setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(FETCHED_BYTES)));
        reply.reply(FetchResponse.of(new FetchResponseData()
                .setResponses(List.of(new FetchableTopicResponse().setPartitions(List.of(partition))))));
    }

    /** Asks what the real network asks before it accepts a connection. */
    boolean makeRoom() {
        var hasRoom = new boolean[1];
        server.loop().submit(() -> hasRoom[0] = acceptor.makeRoom());
        simulation.runFor(stepMs);
        return hasRoom[0];
    }

    Client connect() {
        var client = new Client();
        clients.loop().submit(() -> client.connection = clients.env().transport().connect(server.address(PORT), 1 << 20, client));
        return client.send(List.of());
    }

    static byte[] frame(ApiKeys api, int version, ApiMessage body) {
        var header = new RequestHeader(api, (short) version, "test", 0);
        return Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), body, (short) version));
    }

    static byte[] handshake(int version, String mechanism) {
        return frame(ApiKeys.SASL_HANDSHAKE, version, new SaslHandshakeRequestData().setMechanism(mechanism));
    }

    static byte[] authenticate(String message) {
        return frame(ApiKeys.SASL_AUTHENTICATE, 1, new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8)));
    }

    static List<byte[]> plainLogin(String user, String password) {
        return List.of(handshake(1, "PLAIN"), authenticate("\0" + user + "\0" + password));
    }

    /** Sends any frames, and does not wait for their responses. */
    final class Client implements FrameHandler {
        final List<byte[]> responses = new ArrayList<>();
        boolean isClosed;
        private Connection connection;

        Client send(List<byte[]> frames) {
            clients.loop().submit(() -> frames.forEach(each -> connection.send(new BytesFrame(ByteBuffer.wrap(each), () -> {}))));
            simulation.runFor(stepMs);
            return this;
        }

        /** Returns the last response, which must be one to SaslAuthenticate. */
        SaslAuthenticateResponseData lastAnswer() {
            var header = new RequestHeader(ApiKeys.SASL_AUTHENTICATE, (short) 1, "test", 0);
            var frame = ByteBuffer.wrap(responses.get(responses.size() - 1));
            return ((SaslAuthenticateResponse) AbstractResponse.parseResponse(frame, header)).data();
        }

        @Override
        public void frame(Connection from, ByteBuffer frame) {
            responses.add(Utils.toArray(frame));
            from.resume();
        }

        @Override
        public void closed(Connection gone, String why) {
            isClosed = true;
        }
    }
}
