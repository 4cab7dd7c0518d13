package minibroker.fetch;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minibroker.fetch.PendingFetch.Asked;
import minibroker.metadata.MetadataImage;
import minibroker.produce.Partitions;
import minibroker.runtime.EventLoop;
import minibroker.wire.Responder;
import minibroker.wire.WatchedResponder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * The fetch sessions (KIP-227) of this broker's followers, and the requests that wait in them.
 *
 * <p>Memory is bounded: each broker of the cluster has at most one {@link FetchSession}, and a partition leaves it with its first
 * error. Simplified: consumers get no session. Loop thread only. Kafka: {@code FetchManager}.
 */
final class FetchSessions {
    private static final long SHORT_WAIT_MS = 25;
    private static final long SHORT_WAITS_FOR_MS = 1_000;

    private final EventLoop loop;
    private final Supplier<MetadataImage> image;
    private final Partitions partitions;
    private final Map<Integer, FetchSession> byFollower = new TreeMap<>();
    private final Set<FetchSession> changed = new LinkedHashSet<>();           // in this turn of the event loop
    private final Purgatory<FetchSession> purgatory;
    private EventLoop.Timer shortWaitsEnd;                                     // null unless waits are short
    private int lastId;

    FetchSessions(EventLoop loop, Supplier<MetadataImage> image, Partitions partitions) {
        this.loop = loop;
        this.image = image;
        this.partitions = partitions;
        this.purgatory = new Purgatory<>(loop);
        partitions.onOffsetsMoved(this::activate);
    }

    /** Returns the session that a follower's request begins or continues, with the request's changes; empty if there is none. */
    Optional<FetchSession> update(FetchRequest request, List<Asked> named) {
        var follower = image.get().broker(request.replicaId());
        var found = follower.flatMap(broker -> find(broker.id(), request.metadata()));
        found.ifPresent(session -> {
            request.data().forgottenTopicsData().forEach(topic -> topic.partitions().forEach(number ->
                    image.get().partition(topic.topicId(), number).ifPresent(session::remove)));
            named.forEach(each -> each.partition().ifPresent(partition -> session.put(partition, each)));
            session.registeredAs(follower.get(), request.replicaEpoch());
        });
        return found;
    }

    private Optional<FetchSession> find(int follower, FetchMetadata wanted) {
        if (wanted.epoch() == FetchMetadata.INITIAL_EPOCH) {
            byFollower.put(follower, new FetchSession(++lastId));
            return Optional.of(byFollower.get(follower));
        }
        return Optional.ofNullable(byFollower.get(follower))
                .filter(session -> session.id() == wanted.sessionId() && session.continueWith(wanted.epoch()));
    }

    /** Includes a partition in the next response to each of its followers. */
    void activate(TopicIdPartition partition) {
        for (var session : byFollower.values()) {
            if (session.activate(partition)) {
                wakeSoon(session);
            }
        }
    }

    /**
     * Answers early for a while, because this broker leads one more partition. A follower can add it only to its next request,
     * and no write with acks=all is acknowledged before that.
     */
    void expectNewPartition() {
        if (shortWaitsEnd != null) {
            shortWaitsEnd.cancel();
        }
        shortWaitsEnd = loop.schedule(SHORT_WAITS_FOR_MS, () -> shortWaitsEnd = null);
        byFollower.values().forEach(this::wakeSoon);
    }

    private void wakeSoon(FetchSession session) {
        if (changed.add(session)) {
            loop.schedule(0, () -> {
                changed.remove(session);
                purgatory.wake(session);
            });
        }
    }

    /**
     * Answers a request as soon as the active partitions of its session have records. If it names a partition that this
     * broker does not know, it is answered immediately, so that the follower gets the error.
     *
     * @param fetchOf returns a Fetch of the given partitions. Each attempt needs a new one, because more may be active by then
     */
    void completeOrWait(FetchSession session, List<Asked> named, long maxWaitMs, Responder reply,
            BiFunction<List<Asked>, Responder, PendingFetch> fetchOf) {
        Function<List<Asked>, PendingFetch> fetchInSession = asked -> fetchOf.apply(asked, inSession(session, asked, reply));
        var unknown = named.stream().filter(each -> each.partition().isEmpty()).toList();
        if (!unknown.isEmpty()) {
            fetchInSession.apply(Stream.concat(session.active().stream(), unknown.stream()).toList()).expire();
            return;
        }
        var request = new GuardedWaiting(new WaitingRequest(session, fetchInSession, reply), reply);
        purgatory.completeOrWait(request, List.of(session), areWaitsShort() ? Math.min(maxWaitMs, SHORT_WAIT_MS) : maxWaitMs);
    }

    private boolean areWaitsShort() {
        return shortWaitsEnd != null;
    }

    /** A request that waits until an active partition of its session has records. */
    private final class WaitingRequest implements Purgatory.Waiting {
        private final FetchSession session;
        private final Function<List<Asked>, PendingFetch> fetchOf;
        private final Responder reply;
        private final boolean hasLongWait = !areWaitsShort();

        WaitingRequest(FetchSession session, Function<List<Asked>, PendingFetch> fetchOf, Responder reply) {
            this.session = session;
            this.fetchOf = fetchOf;
            this.reply = reply;
        }

        @Override
        public boolean tryComplete() {
            if (hasLongWait && areWaitsShort()) {                              // this broker has got a new partition meanwhile
                expire();
                return true;
            }
            var active = session.active();
            return !active.isEmpty() && fetchOf.apply(active).tryComplete();
        }

        @Override
        public void parked(Runnable forget) {
            reply.whenGone(forget);
        }

        @Override
        public void expire() {
            fetchOf.apply(session.active()).expire();
        }
    }

    /** Returns a responder that adds the session's id, and notes which partitions have no more work. */
    private Responder inSession(FetchSession session, List<Asked> asked, Responder reply) {
        return new WatchedResponder(reply, (response, send) -> {
            var data = ((FetchResponse) response).data().setSessionId(session.id());
            var next = asked.iterator();                                       // the answers are in the same order
            data.responses().forEach(topic -> topic.partitions().forEach(answer -> answered(session, next.next(), answer)));
            send.run();
        });
    }

    private void answered(FetchSession session, Asked asked, PartitionData answer) {
        asked.partition().ifPresent(partition -> {
            if (answer.errorCode() != Errors.NONE.code()) {
                session.remove(partition);
            } else if (asked.wanted().fetchOffset() == partitions.find(partition).orElseThrow().log().offsets().logEndOffset()) {
                session.deactivate(partition);
            }
        });
    }
}
