package minibroker.metrics;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import minibroker.metadata.MetadataImage;
import minibroker.metrics.RequestMetrics.Part;
import minibroker.metrics.TopicMetrics.Kind;
import minibroker.runtime.Environment;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.ErrorCounts;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import minibroker.wire.WrappingResponder;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;

/**
 * Wraps a handler, and measures its requests for {@link RequestMetrics} as soon as the metrics have a reader. As in Kafka,
 * fetches of consumers and of followers are timed both together and apart, and their errors are counted together. Loop thread
 * only. Kafka: {@code RequestChannel.Request}.
 */
public final class MeasuredHandler implements ApiHandler {
    /** The errors that Kafka counts as failures. Those that it expects do not count, such as a record that is too large. */
    private static final Set<Errors> FAILED_PRODUCE = EnumSet.of(Errors.NOT_ENOUGH_REPLICAS, Errors.INVALID_RECORD,
            Errors.INVALID_TIMESTAMP, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, Errors.INVALID_PRODUCER_EPOCH,
            Errors.UNKNOWN_SERVER_ERROR);
    private static final Set<Errors> FAILED_FETCH = EnumSet.of(Errors.CORRUPT_MESSAGE, Errors.UNKNOWN_SERVER_ERROR);

    private final ApiHandler handler;
    private final Shared shared;
    private final RequestMetrics ofApi;

    /** What the handlers of one broker have in common. */
    private record Shared(Metrics metrics, Environment env, Supplier<MetadataImage> image, TopicMetrics topics,
            RequestMetrics consumers, RequestMetrics followers) {}

    private MeasuredHandler(ApiHandler handler, Shared shared, RequestMetrics ofApi) {
        this.handler = handler;
        this.shared = shared;
        this.ofApi = ofApi;
    }

    /** Wraps each handler that is in {@code table} at this moment. */
    public static void wrapAll(RequestTable table, Metrics metrics, Environment env, Supplier<MetadataImage> image,
            TopicMetrics topics) {
        var shared = new Shared(metrics, env, image, topics, added(metrics, "FetchConsumer"), added(metrics, "FetchFollower"));
        for (var api : ApiKeys.values()) {
            try {
                table.wrap(api, handler -> new MeasuredHandler(handler, shared, added(metrics, api.name)));
            } catch (IllegalStateException noHandler) {
                // nothing to measure. The list table.advertised() could tell that, but it is an exercise, and may be wrong
            }
        }
    }

    private static RequestMetrics added(Metrics metrics, String request) {
        var ofRequest = new RequestMetrics(request);
        metrics.add(ofRequest::addTo);
        return ofRequest;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        if (shared.metrics().hasReader()) {
            measure(context, request, reply);
        } else {
            handler.handle(context, request, reply);
        }
    }

    private void measure(ApiContext context, AbstractRequest request, Responder reply) {
        var measured = new Measurement(timesOf(request), reply);
        measured.times.forEach(each -> each.countRequest(context.apiVersion(), measured.beganNanos));
        if (request instanceof ProduceRequest produce) {
            countProduce(produce);
        }
        reply.whenFailed(failure -> ofApi.countError(Errors.forException(failure), 1, nowNanos()));
        handler.handle(context, request, measured);
        measured.handlerReturned();
    }

    private List<RequestMetrics> timesOf(AbstractRequest request) {
        if (request instanceof FetchRequest fetch) {
            return List.of(ofApi, fetch.isFromFollower() ? shared.followers() : shared.consumers());
        }
        return List.of(ofApi);
    }

    /** Counts the request and not its response, because there is none with {@code acks=0}. */
    private void countProduce(ProduceRequest request) {
        for (var topic : request.data().topicData()) {
            shared.topics().count(nameOf(topic.topicId(), topic.name()), Kind.PRODUCES, topic.partitionData().size());
        }
    }

    private void countFailures(ProduceResponse response) {
        for (var topic : response.data().responses()) {
            for (var partition : topic.partitionResponses()) {
                if (FAILED_PRODUCE.contains(Errors.forCode(partition.errorCode()))) {
                    shared.topics().count(nameOf(topic.topicId(), topic.name()), Kind.FAILED_PRODUCES, 1);
                }
            }
        }
    }

    private void countFetch(FetchResponse response, boolean isForFollower) {
        for (var topic : response.data().responses()) {
            var name = nameOf(topic.topicId(), topic.topic());
            var bytes = 0L;
            for (var partition : topic.partitions()) {
                bytes += partition.records() == null ? 0 : partition.records().sizeInBytes();
                if (FAILED_FETCH.contains(Errors.forCode(partition.errorCode()))) {
                    shared.topics().count(name, Kind.FAILED_FETCHES, 1);
                }
            }
            shared.topics().count(name, Kind.FETCHES, topic.partitions().size());
            if (isForFollower) {
                shared.topics().sentToFollower(bytes);
            } else {
                shared.topics().count(name, Kind.BYTES_OUT, bytes);
            }
        }
    }

    /** Since version 13, Produce and Fetch have the id of a topic, not its name. */
    private String nameOf(Uuid topicId, String nameOrNull) {
        return shared.image().get().topic(topicId).map(MetadataImage.Topic::name).orElse(nameOrNull == null ? "" : nameOrNull);
    }

    private long nowNanos() {
        return shared.env().clock().nanos();
    }

    /** Passes the response to one request on, and notes when each part of its time has ended. */
    private final class Measurement implements WrappingResponder {
        private final List<RequestMetrics> times;
        private final Responder client;
        private final long beganNanos = nowNanos();
        private final long queuedNanos = shared.env().transport().nanosSinceWaiting(beganNanos);
        private long localNanos = -1;                          // -1 until the handler has returned or answered
        private long answeredNanos;

        Measurement(List<RequestMetrics> times, Responder client) {
            this.times = times;
            this.client = client;
        }

        @Override
        public void reply(AbstractResponse response) {
            reply(response, () -> {});
        }

        /** Counts after the reply, so that a failure in counting is only logged, and cannot prevent the response. */
        @Override
        public void reply(AbstractResponse response, Runnable whenSent) {
            answered();
            client.reply(response, () -> {
                whenSent.run();
                ended(nowNanos());
            });
            client.guard(() -> count(response));
        }

        private void count(AbstractResponse response) {
            ErrorCounts.of(response).forEach((error, count) -> ofApi.countError(error, count, answeredNanos));
            if (response instanceof FetchResponse fetched) {
                countFetch(fetched, times.contains(shared.followers()));
            } else if (response instanceof ProduceResponse produced) {
                countFailures(produced);
            }
        }

        @Override
        public void noReply() {
            answered();
            client.noReply();
            client.guard(() -> ended(answeredNanos));
        }

        @Override
        public void close(String why) {
            answered();
            client.close(why);
            client.guard(() -> ended(answeredNanos));
        }

        @Override
        public Responder client() {
            return client;
        }

        private void handlerReturned() {
            if (localNanos < 0) {
                localNanos = nowNanos() - beganNanos;
            }
        }

        private void answered() {
            answeredNanos = nowNanos();
            if (localNanos < 0) {
                localNanos = answeredNanos - beganNanos;
            }
        }

        private void ended(long nowNanos) {
            for (var each : times) {
                each.record(Part.QUEUE, queuedNanos, nowNanos);
                each.record(Part.LOCAL, localNanos, nowNanos);
                each.record(Part.REMOTE, answeredNanos - beganNanos - localNanos, nowNanos);
                each.record(Part.SEND, nowNanos - answeredNanos, nowNanos);
                each.record(Part.TOTAL, queuedNanos + nowNanos - beganNanos, nowNanos);
            }
        }
    }
}
