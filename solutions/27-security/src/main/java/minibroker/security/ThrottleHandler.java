package minibroker.security;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import minibroker.metadata.MetadataImage;
import minibroker.runtime.Clock;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceRequest;

/**
 * Slows down clients that write or read more than their quota. A request is never refused for that. Its response says how long
 * the client must wait, and the broker does not read the connection's next request before (KIP-219).
 *
 * <p>Kafka answers a throttled Fetch without records. Here it has them, and the wait comes afterwards. Kafka:
 * {@code ClientQuotaManager}.
 */
public final class ThrottleHandler implements ApiHandler {
    private final Clock clock;
    private final Supplier<MetadataImage> image;
    private final QuotaAccounts accounts;
    private final ApiHandler next;

    /** @param next handles Produce or Fetch */
    public ThrottleHandler(Clock clock, Supplier<MetadataImage> image, long burstMs, ApiHandler next) {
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
            next.handle(context, request, new WatchedResponder(reply,
                    response -> charge(context, quota.get(), bytesOf((FetchResponse) response), response)));
        } else {
            var bytes = bytesOf((ProduceRequest) request);
            next.handle(context, request, new WatchedResponder(reply, response -> charge(context, quota.get(), bytes, response)));
        }
    }

    /** Followers have no quota. A client that pretends to be one gets no records if there is an authorizer. */
    private Optional<Quotas.Quota> quotaOf(ApiContext context, AbstractRequest request) {
        var quotas = Quotas.in(image.get());
        if (quotas.rates().isEmpty() || request instanceof FetchRequest fetch && fetch.isFromFollower()) {
            return Optional.empty();
        }
        return quotas.find(request instanceof FetchRequest ? Quotas.CONSUMER_RATE : Quotas.PRODUCER_RATE,
                context.access().principal().getName(), context.request().clientId());
    }

    private void charge(ApiContext context, Quotas.Quota quota, long bytes, AbstractResponse responseOrNull) {
        var waitMs = accounts.charge(quota, bytes, TimeUnit.NANOSECONDS.toMillis(clock.nanos()));
        Caller.of(context).connection().pauseAfterRequest(waitMs);
        if (responseOrNull != null) {
            responseOrNull.maybeSetThrottleTimeMs(waitMs);
        }
    }

    private static long bytesOf(ProduceRequest request) {
        return request.data().topicData().stream().flatMap(topic -> topic.partitionData().stream())
                .mapToLong(partition -> partition.records() == null ? 0 : partition.records().sizeInBytes()).sum();
    }

    private static long bytesOf(FetchResponse responseOrNull) {
        return responseOrNull == null ? 0 : responseOrNull.data().responses().stream()
                .flatMap(topic -> topic.partitions().stream()).mapToLong(FetchResponse::recordsSize).sum();
    }
}
