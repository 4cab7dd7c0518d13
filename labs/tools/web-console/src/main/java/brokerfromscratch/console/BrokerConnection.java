package brokerfromscratch.console;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * Sends two requests of Kafka's public protocol to one particular broker. {@code Admin} cannot do that: it asks only leaders for
 * offsets, and any broker for metadata, even one that is paused or has just returned with old metadata.
 *
 * <p>A silent broker delays the caller once, by a second. While that request is pending, all others return nothing immediately.
 */
final class BrokerConnection implements AutoCloseable {
    private static final short METADATA_VERSION = 7;
    private static final short LIST_OFFSETS_VERSION = 5;
    private static final int WAIT_MS = 1_000;
    private static final int SOCKET_TIMEOUT_MS = 30_000;
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    private final String address;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private volatile Socket socket;
    private Future<AbstractResponse> pending;
    private long failedMs = Events.nowMs();
    private boolean answers;

    BrokerConnection(String address) {
        this.address = address;
    }

    /** Returns true if the last request was answered. */
    boolean answers() {
        return answers;
    }

    /** Returns since when all requests were answered. */
    long answersSinceMs() {
        return failedMs;
    }

    Optional<MetadataResponse> metadata() {
        return ask(MetadataRequest.Builder.allTopics().build(METADATA_VERSION)).map(MetadataResponse.class::cast);
    }

    /** Returns where these partitions end for a consumer. Only their leader answers this. */
    Map<TopicPartition, Long> highWatermarks(List<TopicPartition> partitions) {
        return ends(ListOffsetsRequest.CONSUMER_REPLICA_ID, partitions);
    }

    /** Returns where this broker's own copies end, whether it leads or follows. */
    Map<TopicPartition, Long> logEndOffsets(List<TopicPartition> partitions) {
        return partitions.isEmpty() ? Map.of() : ends(ListOffsetsRequest.DEBUGGING_REPLICA_ID, partitions);
    }

    private Map<TopicPartition, Long> ends(int replicaId, List<TopicPartition> partitions) {
        var latest = partitions.stream().collect(Collectors.toMap(each -> each, each -> new ListOffsetsPartition()
            .setPartitionIndex(each.partition()).setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP)));
        var request = ListOffsetsRequest.Builder.forReplica(LIST_OFFSETS_VERSION, replicaId)
            .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(latest)).build(LIST_OFFSETS_VERSION);
        var ends = new HashMap<TopicPartition, Long>();
        for (var topic : ask(request).map(response -> ((ListOffsetsResponse) response).topics()).orElse(List.of())) {
            topic.partitions().stream().filter(found -> found.errorCode() == Errors.NONE.code())
                .forEach(found -> ends.put(new TopicPartition(topic.name(), found.partitionIndex()), found.offset()));
        }
        return ends;
    }

    private Optional<AbstractResponse> ask(AbstractRequest request) {
        var response = pending == null || pending.isDone() ? await(request) : Optional.<AbstractResponse>empty();
        answers = response.isPresent();
        if (!answers) {
            failedMs = Events.nowMs();
        }
        return response;
    }

    private Optional<AbstractResponse> await(AbstractRequest request) {
        pending = thread.submit(() -> exchange(request));
        try {
            return Optional.of(pending.get(WAIT_MS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private AbstractResponse exchange(AbstractRequest request) throws IOException {
        try {
            connect();
            var header = new RequestHeader(request.apiKey(), request.version(), "console", 0);
            var body = request.serializeWithHeader(header);
            socket.getOutputStream().write(ByteBuffer.allocate(4 + body.remaining()).putInt(body.remaining()).put(body).array());
            var in = new DataInputStream(socket.getInputStream());
            var size = in.readInt();
            if (size < 0 || size > MAX_RESPONSE_BYTES) {
                throw new IOException("not a response of Kafka's protocol");
            }
            return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(size)), header);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private void connect() throws IOException {
        if (socket == null || socket.isClosed()) {
            socket = new Socket();
            socket.setSoTimeout(SOCKET_TIMEOUT_MS);
            socket.connect(new InetSocketAddress(Utils.getHost(address), Utils.getPort(address)), SOCKET_TIMEOUT_MS);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        Utils.closeQuietly(socket, address);
    }
}
