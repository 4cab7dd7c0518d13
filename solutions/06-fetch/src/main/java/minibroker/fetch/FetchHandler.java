package minibroker.fetch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import minibroker.metadata.LeaderListener;
import minibroker.metadata.MetadataImage;
import minibroker.produce.Partitions;
import minibroker.runtime.EventLoop;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.PacedRequest;
import minibroker.wire.Responder;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Answers Fetch: returns batches from some partitions. If there are fewer than {@code minBytes}, it waits until there are
 * enough, at most {@code maxWaitMs}.
 *
 * <p>Simplified: only followers get {@link FetchSessions}, so a consumer always names all of its partitions. Session id 0 in
 * the response tells it to do so. Kafka: {@code KafkaApis.handleFetchRequest}, {@code DelayedFetch}.
 */
public final class FetchHandler implements ApiHandler, LeaderListener {
    private static final int HEAP_BYTES_PER_PARTITION = 512;        // of a waiting request: as requested, as known, as a key
    private static final int ALWAYS_WAITING_PARTITIONS = 64;
    private static final int LONGEST_PAUSE_MS = 500;

    private final EventLoop loop;
    private final Supplier<MetadataImage> image;
    private final int fetchMaxBytes;
    private final FollowerProgress followers;
    private final FetchAnnotator annotator;
    private final PartitionReader reader;
    private final Purgatory<TopicIdPartition> purgatory;
    private final Set<TopicIdPartition> moved = new LinkedHashSet<>();       // in this turn of the event loop
    private final WideFetches wide;
    private final FetchSessions sessions;
    private final long maxWaitingPartitions;
    private ObjIntConsumer<ApiContext> pause = (context, pauseMs) -> {};

    /**
     * @param fetchMaxBytes the broker's limit for one response
     * @param heapBytes     heap memory for waiting requests; see {@link #mayWait}
     */
    public FetchHandler(EventLoop loop, Supplier<MetadataImage> image, Partitions partitions, int fetchMaxBytes,
            FollowerProgress followers, FetchAnnotator annotator, long heapBytes) {
        this.loop = loop;
        this.image = image;
        this.fetchMaxBytes = fetchMaxBytes;
        this.followers = followers;
        this.annotator = annotator;
        this.reader = new PartitionReader(partitions, annotator);
        this.purgatory = new Purgatory<>(loop);
        this.wide = new WideFetches(loop, partitions.logs().newPacer());
        this.sessions = new FetchSessions(loop, image, partitions);
        this.maxWaitingPartitions = heapBytes / HEAP_BYTES_PER_PARTITION;
        partitions.onOffsetsMoved(this::wakeSoon);
    }

    /** Sets how to delay the next request of a client by some milliseconds; see {@link #mayWait}. */
    public void pauseWith(ObjIntConsumer<ApiContext> pauseAfterRequest) {
        pause = pauseAfterRequest;
    }

    /**
     * Tries waiting requests again in the next turn. By then all partitions of a Produce request are appended, so one response
     * has all of its batches. Woken by the first one, a follower would need another Fetch for the rest.
     */
    private void wakeSoon(TopicIdPartition partition) {
        if (moved.isEmpty()) {
            loop.schedule(0, this::wakeMoved);
        }
        moved.add(partition);
    }

    private void wakeMoved() {
        var partitions = List.copyOf(moved);
        moved.clear();
        partitions.forEach(this::wake);
    }

    private void wake(TopicIdPartition partition) {
        purgatory.wake(partition);
        wide.wake(partition);
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = (FetchRequest) body;
        var asked = asked(context, request);
        var session = mayHaveSession(context, request) ? sessions.update(request, asked) : Optional.<FetchSession>empty();
        if (session.isEmpty() && !request.metadata().isFull()) {             // it names only what has changed
            reply.reply(FetchResponse.of(new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code())));
            return;
        }
        if (!knowsIsolation(request.data().isolationLevel())) {
            reply.reply(request.getErrorResponse(0, new InvalidRequestException("unknown isolation level")));
            return;
        }
        if (session.isPresent()) {
            session.get().active().forEach(each -> noteProgress(request, each));
            sessions.completeOrWait(session.get(), asked, request.maxWait(), reply,
                    (active, responder) -> newFetch(context, request, active, responder));
        } else {
            completeOrWait(context, request, asked, reply);
        }
    }

    /** Our sessions need the follower's broker epoch, which a request has from version 15 on. */
    private static boolean mayHaveSession(ApiContext context, FetchRequest request) {
        return request.isFromFollower() && request.version() >= 15
                && context.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    private PendingFetch newFetch(ApiContext context, FetchRequest request, List<PendingFetch.Asked> asked, Responder reply) {
        return new PendingFetch(context, request, roleOf(request), asked, maxBytes(request), reader, annotator, image, reply);
    }

    private void completeOrWait(ApiContext context, FetchRequest request, List<PendingFetch.Asked> asked, Responder reply) {
        var keys = new ArrayList<TopicIdPartition>();
        for (var each : asked) {
            if (each.partition().isPresent()) {
                keys.add(each.partition().get());
                noteProgress(request, each);
            }
        }
        var fetch = newFetch(context, request, asked, reply);
        if (!mayWait(request, keys.size())) {
            answerNow(context, fetch, request.maxWait());
        } else if (keys.size() <= PacedRequest.FEW_PARTITIONS) {
            purgatory.completeOrWait(new GuardedWaiting(fetch, reply), keys, request.maxWait());
        } else {
            var minBytes = Math.min(request.minBytes(), maxBytes(request));
            wide.completeOrWait(fetch, asked, each -> readAlone(request, each), minBytes, request.maxWait(), reply);
        }
    }

    private int maxBytes(FetchRequest request) {
        return Math.min(request.maxBytes(), fetchMaxBytes);
    }

    private PartitionReader.Reading readAlone(FetchRequest request, PendingFetch.Asked each) {
        var view = each.view(roleOf(request), request.replicaId(), each.wanted().fetchOffset());
        return reader.read(view, each.wanted().partitionMaxBytes(), true);
    }

    private void answerNow(ApiContext context, PendingFetch fetch, int maxWaitMs) {
        if (!fetch.tryComplete()) {
            pause.accept(context, Math.min(maxWaitMs, LONGEST_PAUSE_MS));
            fetch.expire();
        }
    }

    /**
     * Limits the memory of waiting requests. If they name too many partitions together, a new request is answered immediately
     * with the data available. If that is too little, the client would ask again and again, so its next request waits in the
     * socket, where it takes no heap. A request with few partitions may always wait.
     *
     * @param known how many different partitions of the request exist; they must be at least half of those that it names
     */
    private boolean mayWait(FetchRequest request, int known) {
        var named = 0;
        for (var topic : request.data().topics()) {
            named += topic.partitions().size();
        }
        return named <= ALWAYS_WAITING_PARTITIONS
                || named <= 2 * known && purgatory.size() + wide.heldPartitions() + named <= maxWaitingPartitions;
    }

    /** Checked here, because kafka-clients throws an exception for an unknown level only when the level is used. */
    static boolean knowsIsolation(byte level) {
        return level == IsolationLevel.READ_UNCOMMITTED.id() || level == IsolationLevel.READ_COMMITTED.id();
    }

    /**
     * Returns each requested partition once. If a request names one twice, the first mention decides its place and the last one
     * everything else, as in Kafka. A waiting request is tried again after every append, so it must not repeat partitions.
     */
    private List<PendingFetch.Asked> asked(ApiContext context, FetchRequest request) {
        var asked = new LinkedHashMap<TopicIdPartition, PendingFetch.Asked>();
        for (var topic : request.data().topics()) {
            addAsked(context, request, topic, asked);
        }
        return List.copyOf(asked.values());
    }

    private void noteProgress(FetchRequest request, PendingFetch.Asked each) {
        var offset = each.wanted().fetchOffset();
        if (request.isFromFollower() && reader.isValid(each.view(FetchRole.FOLLOWER, request.replicaId(), offset))) {
            followers.fetched(request.replicaId(), request.replicaEpoch(), each.partition().get(), offset,
                    each.wanted().logStartOffset());
        }
    }

    private void addAsked(ApiContext context, FetchRequest request, FetchTopic topic,
            Map<TopicIdPartition, PendingFetch.Asked> asked) {
        var byId = request.version() >= 13;
        var known = byId ? image.get().topic(topic.topicId()) : image.get().topic(topic.topic());
        for (var wanted : topic.partitions()) {
            var error = error(context, request, topic.topic(), known, wanted, byId);
            var partition = known.filter(t -> error == Errors.NONE)
                    .map(t -> new TopicIdPartition(t.id(), wanted.partition(), t.name()));
            asked.put(new TopicIdPartition(topic.topicId(), wanted.partition(), topic.topic()),
                    new PendingFetch.Asked(topic, wanted, partition, error));
        }
    }

    private static Errors error(ApiContext context, FetchRequest request, String askedName, Optional<MetadataImage.Topic> known,
            FetchPartition wanted, boolean byId) {
        if (known.isEmpty() && byId) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        var allowed = request.isFromFollower()
                ? context.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                : context.allows(AclOperation.READ, ResourceType.TOPIC, known.isEmpty() ? askedName : known.get().name());
        if (!allowed) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return known.flatMap(topic -> topic.partition(wanted.partition())).isEmpty()
                ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE;
    }

    private static FetchRole roleOf(FetchRequest request) {
        if (request.isFromFollower()) {
            return FetchRole.FOLLOWER;
        }
        return FetchRole.ofConsumer(request.isolationLevel() == IsolationLevel.READ_COMMITTED);
    }

    // When the leader of a partition changes, the requests that wait for it must be answered.

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        gone(partition);
        sessions.expectNewPartition();
    }

    @Override
    public void gone(TopicIdPartition partition) {
        wake(partition);
        sessions.activate(partition);
    }
}
