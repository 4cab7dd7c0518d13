package minibroker.metrics;

import java.util.function.Supplier;
import minibroker.metadata.MetadataImage;
import minibroker.metrics.RequestMetrics.Part;
import minibroker.runtime.Environment;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Wraps a handler, and measures its requests for {@link RequestMetrics} as soon as the metrics have a reader. Fetches of
 * consumers and of followers are timed apart, but as in Kafka their errors are counted together. Loop thread only. Kafka:
 * {@code RequestChannel.Request}.
 */
public final class MeasuredHandler implements ApiHandler {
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
        measured.times.countRequest(context.apiVersion(), measured.beganNanos);
        try {
            handler.handle(context, request, measured);
        } catch (RuntimeException e) {
            ofApi.countError(Errors.forException(e), 1, nowNanos());
            throw e;
        }
        measured.handlerReturned();
    }

    private RequestMetrics timesOf(AbstractRequest request) {
        if (request instanceof FetchRequest fetch) {
            return fetch.isFromFollower() ? shared.followers() : shared.consumers();
        }
        return ofApi;
    }

    private void countBytesOut(FetchResponse response, boolean isForFollower) {
        for (var topic : response.data().responses()) {
            var bytes = 0L;
            for (var partition : topic.partitions()) {
                bytes += partition.records() == null ? 0 : partition.records().sizeInBytes();
            }
            if (isForFollower) {
                shared.topics().sentToFollower(bytes);
            } else if (bytes > 0) {                            // since version 13, a fetch has the id of a topic, not its name
                var name = shared.image().get().topic(topic.topicId()).map(MetadataImage.Topic::name).orElse(topic.topic());
                shared.topics().sentToConsumer(name, bytes);
            }
        }
    }

    private long nowNanos() {
        return shared.env().clock().nanos();
    }

    /** Passes the response to one request on, and notes when each part of its time has ended. */
    private final class Measurement implements Responder {
        private final RequestMetrics times;
        private final Responder client;
        private final long beganNanos = nowNanos();
        private final long queuedNanos = shared.env().transport().nanosSinceWaiting(beganNanos);
        private long localNanos = -1;                          // -1 until the handler has returned or answered
        private long answeredNanos;

        Measurement(RequestMetrics times, Responder client) {
            this.times = times;
            this.client = client;
        }

        @Override
        public void reply(AbstractResponse response) {
            reply(response, () -> {});
        }

        @Override
        public void reply(AbstractResponse response, Runnable whenSent) {
            answered();
            response.errorCounts().forEach((error, count) -> ofApi.countError(error, count, answeredNanos));
            if (response instanceof FetchResponse fetched) {
                countBytesOut(fetched, times == shared.followers());
            }
            client.reply(response, () -> {
                ended(nowNanos());
                whenSent.run();
            });
        }

        @Override
        public void noReply() {
            answered();
            ended(answeredNanos);
            client.noReply();
        }

        @Override
        public void close(String why) {
            answered();
            ended(answeredNanos);
            client.close(why);
        }

        @Override
        public void releaseRequest() {
            client.releaseRequest();
        }

        @Override
        public void whenGone(Runnable forget) {
            client.whenGone(forget);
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
            times.record(Part.QUEUE, queuedNanos, nowNanos);
            times.record(Part.LOCAL, localNanos, nowNanos);
            times.record(Part.REMOTE, answeredNanos - beganNanos - localNanos, nowNanos);
            times.record(Part.SEND, nowNanos - answeredNanos, nowNanos);
            times.record(Part.TOTAL, queuedNanos + nowNanos - beganNanos, nowNanos);
        }
    }
}
