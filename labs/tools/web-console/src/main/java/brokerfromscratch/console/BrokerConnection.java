package brokerfromscratch.console;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ReadShareGroupStateRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Sends a few requests of Kafka's protocol to one particular broker. {@code Admin} cannot do that: it asks only leaders for
 * offsets, and any broker for metadata, even one that is paused or has just returned with old metadata.
 *
 * <p>A silent broker delays the caller once, by a second. While that request is pending, all others return nothing immediately.
 */
final class BrokerConnection implements AutoCloseable {
    private static final short METADATA_VERSION = 10;                // has the ids of topics; the small broker stops earlier
    private static final short LIST_OFFSETS_VERSION = 5;
    private static final short FETCH_VERSION = 10;                   // has zstd, and never redirects to a follower
    private static final int WAIT_MS = 1_000;
    private static final int SOCKET_TIMEOUT_MS = 30_000;
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    private final String address;
    private final Login login;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private Selector selector;                                       // only that thread uses it
    private volatile String refusal;
    private volatile Future<AbstractResponse> pending;
    private long failedMs = Events.nowMs();
    private boolean answers;
    private ApiVersionsResponse versions;
    private Consumer<AbstractResponse> whenLate;                     // null unless a Fetch has taken more than a second

    BrokerConnection(String address, Login login) {
        this.address = address;
        this.login = login;
    }

    /** Returns why a handshake of TLS or a login has failed, if one has. */
    Optional<String> refusal() {
        return Optional.ofNullable(refusal).map(why -> "cannot log in at " + address + ": " + why);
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
        return version(ApiKeys.METADATA, METADATA_VERSION)
            .flatMap(version -> ask(MetadataRequest.Builder.allTopics().build(version))).map(MetadataResponse.class::cast);
    }

    /** Returns the wanted version or the broker's newest, whichever is lower. Returns nothing if the broker is silent. */
    private Optional<Short> version(ApiKeys api, short wanted) {
        if (!answers || versions == null) {
            ask(new ApiVersionsRequest.Builder().build((short) 0)).ifPresent(offered -> versions = (ApiVersionsResponse) offered);
        }
        return !answers ? Optional.empty()
            : Optional.ofNullable(versions.apiVersion(api.id)).map(offered -> (short) Math.min(wanted, offered.maxVersion()));
    }

    /** Returns where these partitions end for a consumer. Only their leader answers this. */
    Map<TopicPartition, Long> highWatermarks(List<TopicPartition> partitions) {
        return offsets(ListOffsetsRequest.CONSUMER_REPLICA_ID, ListOffsetsRequest.LATEST_TIMESTAMP, partitions);
    }

    /** Returns where these partitions begin. Only their leader answers this. */
    Map<TopicPartition, Long> logStartOffsets(List<TopicPartition> partitions) {
        return offsets(ListOffsetsRequest.CONSUMER_REPLICA_ID, ListOffsetsRequest.EARLIEST_TIMESTAMP, partitions);
    }

    /** Returns where this broker's own copies end, whether it leads or follows. */
    Map<TopicPartition, Long> logEndOffsets(List<TopicPartition> partitions) {
        return partitions.isEmpty() ? Map.of()
            : offsets(ListOffsetsRequest.DEBUGGING_REPLICA_ID, ListOffsetsRequest.LATEST_TIMESTAMP, partitions);
    }

    /**
     * Fetches from these offsets, by partition, without waiting for new records. It includes uncommitted ones.
     *
     * @param then gets the response before this returns, or on a slow link in {@link #deliverLateFetch}. It isn't called if the
     *             broker is silent
     */
    void fetch(String topic, Map<Integer, Long> offsets, int maxBytes, Consumer<List<FetchResponseData.PartitionData>> then) {
        var version = offsets.isEmpty() || isBusy() ? null : version(ApiKeys.FETCH, FETCH_VERSION).orElse(null);
        if (version == null) {
            return;
        }
        var asked = new LinkedHashMap<TopicPartition, FetchRequest.PartitionData>();
        offsets.forEach((partition, offset) -> asked.put(new TopicPartition(topic, partition), new FetchRequest.PartitionData(
            Uuid.ZERO_UUID, offset, FetchRequest.INVALID_LOG_START_OFFSET, maxBytes, Optional.empty())));
        Consumer<AbstractResponse> deliver = response -> then.accept(((FetchResponse) response).data().responses().stream()
            .flatMap(found -> found.partitions().stream()).toList());
        ask(FetchRequest.Builder.forConsumer(version, 0, 0, asked).setMaxBytes(maxBytes).build(version))
            .ifPresentOrElse(deliver, () -> whenLate = deliver);
    }

    boolean hasLateFetch() {
        return whenLate != null;
    }

    /** Passes on the response to a late Fetch, if it has arrived. Until then, no other request is sent. */
    void deliverLateFetch() {
        if (whenLate != null && pending.isDone()) {
            var deliver = whenLate;
            whenLate = null;
            if (pending.state() == Future.State.SUCCESS) {
                deliver.accept(pending.resultNow());
            }
        }
    }

    void forgetLateFetch() {
        whenLate = null;
    }

    /** Returns what this broker has stored as the coordinator of a share group. With the leader epoch -1, it changes nothing. */
    Optional<PartitionResult> shareState(String group, Uuid topicId, int partition) {
        var asked = new ReadStateData().setTopicId(topicId)
            .setPartitions(List.of(new PartitionData().setPartition(partition).setLeaderEpoch(-1)));
        var request = new ReadShareGroupStateRequestData().setGroupId(group).setTopics(List.of(asked));
        return ask(new ReadShareGroupStateRequest.Builder(request).build()).stream()
            .flatMap(response -> ((ReadShareGroupStateResponse) response).data().results().stream())
            .flatMap(topic -> topic.partitions().stream()).filter(found -> found.errorCode() == Errors.NONE.code()).findFirst();
    }

    private Map<TopicPartition, Long> offsets(int replicaId, long timestamp, List<TopicPartition> partitions) {
        var asked = partitions.stream().collect(Collectors.toMap(each -> each, each -> new ListOffsetsPartition()
            .setPartitionIndex(each.partition()).setTimestamp(timestamp)));
        var request = ListOffsetsRequest.Builder.forReplica(LIST_OFFSETS_VERSION, replicaId)
            .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(asked)).build(LIST_OFFSETS_VERSION);
        var offsets = new HashMap<TopicPartition, Long>();
        for (var topic : ask(request).map(response -> ((ListOffsetsResponse) response).topics()).orElse(List.of())) {
            topic.partitions().stream().filter(found -> found.errorCode() == Errors.NONE.code())
                .forEach(found -> offsets.put(new TopicPartition(topic.name(), found.partitionIndex()), found.offset()));
        }
        return offsets;
    }

    private Optional<AbstractResponse> ask(AbstractRequest request) {
        var response = isBusy() ? Optional.<AbstractResponse>empty() : await(request);
        answers = response.isPresent();
        if (!answers) {
            failedMs = Events.nowMs();
        }
        return response;
    }

    private boolean isBusy() {
        return hasLateFetch() || pending != null && !pending.isDone();
    }

    private Optional<AbstractResponse> await(AbstractRequest request) {
        pending = thread.submit(() -> exchange(request));
        try {
            return Optional.of(pending.get(WAIT_MS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private AbstractResponse exchange(AbstractRequest request) throws IOException {
        connect();
        try {
            pollUntil(() -> selector.isChannelReady(address));
            var header = new RequestHeader(request.apiKey(), request.version(), "console", 0);
            selector.send(new NetworkSend(address, request.toSend(header)));
            pollUntil(() -> !selector.completedReceives().isEmpty());
            return AbstractResponse.parseResponse(selector.completedReceives().iterator().next().payload(), header);
        } catch (IOException | RuntimeException e) {
            selector.close(address);
            throw e;
        }
    }

    /** Kafka's own {@code Selector} does the handshake of TLS and the login, before it calls a connection ready. */
    private void connect() throws IOException {
        if (selector == null) {
            selector = new Selector(MAX_RESPONSE_BYTES, Selector.NO_IDLE_TIMEOUT_MS, new Metrics(), Time.SYSTEM, "console",
                Map.of(), false, login.channels(), new LogContext());
        }
        if (selector.channel(address) == null) {
            selector.connect(address, new InetSocketAddress(Utils.getHost(address), Utils.getPort(address)),
                Selectable.USE_DEFAULT_BUFFER_SIZE, Selectable.USE_DEFAULT_BUFFER_SIZE);
        }
    }

    private void pollUntil(BooleanSupplier isDone) throws IOException {
        var untilMs = Events.nowMs() + SOCKET_TIMEOUT_MS;
        selector.clearCompletedReceives();
        while (!isDone.getAsBoolean()) {
            selector.poll(WAIT_MS);
            var end = selector.disconnected().get(address);
            if (end != null && end.exception() != null) {
                refusal = Login.causes(end.exception());
            }
            if (end != null || Events.nowMs() > untilMs || Thread.currentThread().isInterrupted()) {
                throw new IOException("no response from " + address);
            }
        }
    }

    @Override
    public void close() {
        thread.execute(() -> Utils.closeQuietly(selector, address));
        thread.shutdown();
        Optional.ofNullable(pending).ifPresent(request -> request.cancel(true));
    }
}
