import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** A thousand connections to a single broker, which send their requests together. As many real clients would need all cores. */
final class Crowd implements AutoCloseable {
    static final int SIZE = 1000;
    private static final int PATIENCE_MS = 120_000;
    private static final Set<Errors> EXPECTED = Set.of(Errors.NONE, Errors.MEMBER_ID_REQUIRED);

    private final List<Socket> sockets = new ArrayList<>();

    Crowd(Cluster cluster) throws IOException {
        var address = cluster.client(Map.of()).get("bootstrap.servers").toString().split(":");
        while (sockets.size() < SIZE) {
            var socket = new Socket(address[0], Integer.parseInt(address[1]));
            socket.setSoTimeout(PATIENCE_MS);
            sockets.add(socket);
        }
    }

    /** Sends one request on each connection. */
    <R extends ApiMessage> List<R> ask(Class<R> response, int version, IntFunction<ApiMessage> request) throws IOException {
        return ask(SIZE, response, version, request);
    }

    /** Sends {@code count} requests before it reads the first response. Throws if a response has an error. */
    <R extends ApiMessage> List<R> ask(int count, Class<R> response, int version, IntFunction<ApiMessage> request)
            throws IOException {
        var header = new RequestHeader(ApiKeys.forId(request.apply(0).apiKey()), (short) version, "crowd", 1);
        var frames = IntStream.range(0, count).mapToObj(i -> frame(header, request.apply(i))).toList();
        for (int i = 0; i < count; i++) {
            sockets.get(i % SIZE).getOutputStream().write(frames.get(i));
        }
        var responses = new ArrayList<R>();
        for (int i = 0; i < count; i++) {
            responses.add(response.cast(read(sockets.get(i % SIZE), header)));
        }
        return responses;
    }

    private static byte[] frame(RequestHeader header, ApiMessage request) {
        var bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, header.apiVersion());
        return ByteBuffer.allocate(Integer.BYTES + bytes.remaining()).putInt(bytes.remaining()).put(bytes).array();
    }

    private static ApiMessage read(Socket socket, RequestHeader header) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        var response = AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
        if (!EXPECTED.containsAll(response.errorCounts().keySet())) {
            throw new IOException(header.apiKey() + " has failed: " + response.errorCounts());
        }
        return response.data();
    }

    @Override
    public void close() throws IOException {
        for (var socket : sockets) {
            socket.close();
        }
    }
}
