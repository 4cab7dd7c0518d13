package minibroker.security;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import minibroker.wire.WatchedResponder;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceRequest;

/**
 * Slows down clients that write or read more than their quota. A request is never refused for that. Its response says how long
 * the client must wait, and the broker does not read the connection's next request before (KIP-219).
 *
 * <p>That alone would not slow down a client that opens a new connection for each request. So while there is a debt, a Fetch is
 * answered without records, as in Kafka, and the response to the first Produce of a connection is delayed. Kafka:
 * {@code ClientQuotaManager}.
 */
public final class ThrottleHandler implements ApiHandler {
    // Consumers with one debt would all return at the same moment, and the same one could always be first. So each waits a
    // little longer, and less for each turn that it has missed.
    private static final int TURNS = 20;
    private static final long TURN_MS = 3;

    /** Applies quotas to a request such as ShareFetch, whose records cannot be dropped once they are in its response. */
    public interface OtherFetch {
        /** Changes the request so that it reads about this much at most. With 0, it must read nothing, and must not wait. */
        void limit(AbstractRequest request, int maxBytes);

        long recordBytes(AbstractResponse response);
    }

    private final EventLoop loop;
    private final Clock clock;
    private final Supplier<MetadataImage> image;
    private final QuotaAccounts accounts;
    private final ApiHandler next;

    /** @param next handles Produce or Fetch */
    public ThrottleHandler(EventLoop loop, Clock clock, Supplier<MetadataImage> image, long burstMs, ApiHandler next) {
        this.loop = loop;
        this.clock = clock;
        this.image = image;
        this.accounts = new QuotaAccounts(burstMs);
        this.next = next;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        var quota = quotaOf(context, request);
        if (quota.isEmpty()) {
            next.handle(context, request, reply);
        } else if (request instanceof FetchRequest fetch) {
            var mostBytes = accounts.burstBytes(quota.get().bytesPerSecond());
            fetch.data().setMaxBytes((int) Math.min(fetch.maxBytes(), mostBytes));     // or the wait could take hours
            next.handle(context, request, new WatchedResponder(reply, (response, send) -> {
                chargeFetch(context, quota.get(), (FetchResponse) response);
                send.run();
            }));
        } else {
            produce(context, quota.get(), (ProduceRequest) request, reply);
        }
    }

    /** Returns a handler that charges such requests to the same accounts as Fetch. This one must be that of Fetch. */
    public ApiHandler alsoFor(OtherFetch kind, ApiHandler other) {
        return (context, request, reply) -> quotaOf(context, request).ifPresentOrElse(quota -> {
            var hasDebt = charge(quota, 0) > 0;
            kind.limit(request, hasDebt ? 0 : (int) Math.ceil(accounts.burstBytes(quota.bytesPerSecond())));
            other.handle(context, request, new WatchedResponder(reply, (response, send) -> {
                pauseFetch(context, hasDebt, charge(quota, kind.recordBytes(response)), response);
                send.run();
            }));
        }, () -> other.handle(context, request, reply));
    }

    /** The debt counts when the response is ready, because many requests may have waited for the same records. */
    private void chargeFetch(ApiContext context, Quotas.Quota quota, FetchResponse responseOrNull) {
        var hasDebt = charge(quota, 0) > 0;
        if (hasDebt) {
            partitionsOf(responseOrNull).forEach(partition -> partition.setRecords(MemoryRecords.EMPTY));
        }
        var debtMs = charge(quota, partitionsOf(responseOrNull).mapToLong(FetchResponse::recordsSize).sum());
        pauseFetch(context, hasDebt, debtMs, responseOrNull);
    }

    private static void pauseFetch(ApiContext context, boolean hasDebt, int debtMs, AbstractResponse responseOrNull) {
        var extraMs = Math.max(0, TURNS - Caller.of(context).connection().noteFetch(hasDebt)) * TURN_MS;
        pause(context, debtMs == 0 ? 0 : (int) Math.min(Integer.MAX_VALUE, debtMs + extraMs), responseOrNull);
    }

    /** The delay stays below the request's timeout, or the producer would send the same records again. */
    private void produce(ApiContext context, Quotas.Quota quota, ProduceRequest request, Responder reply) {
        var isFirst = Caller.of(context).connection().noteProduce();
        var delayMs = isFirst && request.acks() != 0 ? Math.max(0, Math.min(request.timeout() / 2, charge(quota, 0))) : 0;
        charge(quota, bytesOf(request));                        // now, because the client may leave before the response
        next.handle(context, request, new WatchedResponder(reply, (response, send) -> {
            pause(context, Math.max(0, charge(quota, 0) - delayMs), response);
            if (delayMs == 0) {
                send.run();
            } else {
                reply.releaseRequest();
                reply.whenGone(loop.schedule(delayMs, () -> reply.guard(send))::cancel);
            }
        }));
    }

    /** Followers have no quota. A client that pretends to be one gets no records if there is an authorizer. */
    private Optional<Quotas.Quota> quotaOf(ApiContext context, AbstractRequest request) {
        var quotas = Quotas.in(image.get());
        if (quotas.rates().isEmpty() || request instanceof FetchRequest fetch && fetch.isFromFollower()) {
            return Optional.empty();
        }
        return quotas.find(request instanceof ProduceRequest ? Quotas.PRODUCER_RATE : Quotas.CONSUMER_RATE,
                context.access().principal().getName(), context.request().clientId());
    }

    /** Returns the milliseconds until the debt is paid. */
    private int charge(Quotas.Quota quota, long bytes) {
        return accounts.charge(quota, bytes, TimeUnit.NANOSECONDS.toMillis(clock.nanos()));
    }

    /** Does not read the next request of this client until {@code waitMs} after the response to its current one. */
    public static void pauseAfterRequest(ApiContext context, int waitMs) {
        Caller.of(context).connection().pauseAfterRequest(waitMs);
    }

    private static void pause(ApiContext context, int waitMs, AbstractResponse responseOrNull) {
        pauseAfterRequest(context, waitMs);
        if (responseOrNull != null) {
            responseOrNull.maybeSetThrottleTimeMs(waitMs);
        }
    }

    private static long bytesOf(ProduceRequest request) {
        return request.data().topicData().stream().flatMap(topic -> topic.partitionData().stream())
                .mapToLong(partition -> partition.records() == null ? 0 : partition.records().sizeInBytes()).sum();
    }

    private static Stream<PartitionData> partitionsOf(FetchResponse responseOrNull) {
        return responseOrNull == null ? Stream.empty()
                : responseOrNull.data().responses().stream().flatMap(topic -> topic.partitions().stream());
    }
}
