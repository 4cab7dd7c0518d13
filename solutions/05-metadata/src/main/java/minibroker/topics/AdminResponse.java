package minibroker.topics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.runtime.EventLoop;
import minibroker.runtime.HeapReserve;
import minibroker.wire.Responder;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;

/**
 * The response to a request that changes metadata. Every item of the request, for example every topic, is accepted or rejected
 * individually. The response is sent once the accepted changes are committed.
 *
 * <p>If the client's timeout expires first, the response is {@code REQUEST_TIMED_OUT}, and the changes may still be committed.
 *
 * <p>Each broker applies a change in one turn, so a request with very many items is committed as several changes.
 */
public final class AdminResponse {
    /** For requests without a timeout, and for those that are rejected without any change. */
    public static final int NO_TIMEOUT = Integer.MAX_VALUE;

    private static final int ITEMS_PER_CHANGE = 100;
    private static final int FEW_RECORDS = 1_000;
    private static final int HEAP_BYTES_PER_RECORD = 400;       // an estimate for an ACL: encoded, copied and replayed

    /**
     * Returns the records that carry out an item, or throws an {@link ApiException} or a {@link ConfigException}. Must not change
     * what the client has asked for, because it is called again if another broker has changed the metadata first.
     */
    public interface Decision<T> {
        List<? extends MetadataRecord> decide(MetadataImage image, T item);
    }

    /** Returns the result of an item. If there is no error, the image holds the records of the item. */
    public interface Result<T, R> {
        R of(MetadataImage image, T item, ApiError error);
    }

    private final EventLoop loop;
    private final AbstractRequest request;
    private final Responder responder;
    private final int timeoutMs;
    private EventLoop.Timer timeout;                            // null before decide
    private boolean isAtomic;
    private boolean replied;

    /** @param timeoutMs how long the client waits */
    public AdminResponse(EventLoop loop, int timeoutMs, AbstractRequest request, Responder responder) {
        this.loop = loop;
        this.request = request;
        this.responder = responder;
        this.timeoutMs = timeoutMs;
    }

    /** Commits all accepted items together, however many they are. Returns this object. */
    public AdminResponse atomically() {
        isAtomic = true;
        return this;
    }

    private void startTimeout() {
        timeout = loop.schedule(timeoutMs, () -> responder.guard(this::timedOut));
        responder.whenFailed(failure -> timeout.cancel());
        if (timeoutMs <= 0) {
            timedOut();                                         // then nothing is changed either, as in Kafka
        }
    }

    private void timedOut() {
        reply(request.getErrorResponse(0, Errors.REQUEST_TIMED_OUT.exception()));
    }

    /**
     * Decides about all items as soon as the earlier changes are committed, which may be in the turn of another request.
     *
     * @param validateOnly true if the client only wants to know the results
     */
    public <T, R> void decide(ClusterMetadata metadata, Collection<T> items, boolean validateOnly, Decision<T> decision,
            Result<T, R> result, Function<List<R>, AbstractResponse> response) {
        startTimeout();
        var itemsPerChange = isAtomic || validateOnly ? Integer.MAX_VALUE : ITEMS_PER_CHANGE;
        inPortions(List.copyOf(items), itemsPerChange, new ArrayList<R>(),
                (portion, then) -> commit(metadata, portion, validateOnly, decision, result, then), response);
    }

    /** Commits one portion of the items after the other, and responds with the results of all. */
    private <T, R> void inPortions(List<T> items, int size, List<R> results, BiConsumer<List<T>, Consumer<List<R>>> commit,
            Function<List<R>, AbstractResponse> response) {
        commit.accept(items.subList(0, Math.min(size, items.size())), ofPortion -> {
            results.addAll(ofPortion);
            if (items.size() <= size) {
                reply(response.apply(results));
            } else if (!replied) {
                var rest = items.subList(size, items.size());
                loop.submit(() -> responder.guard(() -> inPortions(rest, size, results, commit, response)));
            }
        });
    }

    private <T, R> void commit(ClusterMetadata metadata, List<T> items, boolean validateOnly, Decision<T> decision,
            Result<T, R> result, Consumer<List<R>> then) {
        metadata.change(responder::guard, image -> {
            var records = new ArrayList<MetadataRecord>();
            var results = new ArrayList<Function<Errors, R>>();
            decide(image, replied ? List.of() : items, decision, result, records, results);
            if (!validateOnly) {
                requireRoom(records.size());
            }
            return new MetadataChange(validateOnly || replied ? List.of() : records,
                    error -> then.accept(results.stream().map(each -> each.apply(error)).toList()));
        });
    }

    /** Refuses a huge change in time. Once it's proposed, a lack of memory would stop this broker and perhaps the others. */
    private static void requireRoom(int records) {
        if (records > FEW_RECORDS && !HeapReserve.hasRoomFor((long) records * HEAP_BYTES_PER_RECORD)) {
            throw new OutOfMemoryError("the heap has no room for a change of " + records + " records");
        }
    }

    /** Adds the records of the accepted items, and for every item its result, which depends on the outcome of the commit. */
    private static <T, R> void decide(MetadataImage before, Collection<T> items, Decision<T> decision, Result<T, R> result,
            List<MetadataRecord> records, List<Function<Errors, R>> results) {
        var image = before;
        for (var item : items) {
            try {
                var accepted = decision.decide(image, item);
                for (var record : accepted) {
                    image = image.with(record);                 // the next item may conflict with this one
                }
                records.addAll(accepted);
                var success = result.of(image, item, ApiError.NONE);
                results.add(error -> error == Errors.NONE ? success : result.of(before, item, new ApiError(error)));
            } catch (ApiException | ConfigException e) {
                var rejected = result.of(image, item, e instanceof ConfigException
                        ? new ApiError(Errors.INVALID_CONFIG, e.getMessage())
                        : ApiError.fromThrowable(e));
                results.add(error -> rejected);
            }
        }
    }

    /** Sends the response, unless one was sent before. */
    private void reply(AbstractResponse response) {
        if (!replied) {
            replied = true;
            timeout.cancel();
            responder.reply(response);
        }
    }
}
