package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.Frames;
import brokerfromscratch.testkit.RawConnection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.security.authenticator.SaslClientAuthenticator;

/**
 * How one request fails. Responses must keep the order of their requests, also those that a rule makes. So the broker gets a
 * harmless request in its place, and the error takes the place of that response:
 *
 * <pre>
 *   client ── Produce: orders ─────────────────▶ tap ── ApiVersions ──────▶ broker
 *   client ◀─ orders: ERROR ──────────────────── tap ◀─ versions ────────── broker
 * </pre>
 *
 * If the rule spares some topics, the broker gets those. A Metadata always goes this way, because a client ignores a response
 * that names no broker.
 *
 * <pre>
 *   client ── Produce: orders, counts ─────────▶ tap ── Produce: counts ──▶ broker
 *   client ◀─ counts: stored, orders: ERROR ──── tap ◀─ counts: stored ──── broker
 * </pre>
 */
final class Rejection {
    /** A broker allows nothing in their place during a login. They change nothing that outlasts the connection. */
    private static final Set<ApiKeys> OF_LOGIN = EnumSet.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE,
        ApiKeys.SASL_AUTHENTICATE);

    private final Call call;
    private final Predicate<Message> isRejected;
    private final byte[] error;                         // null with acks=0
    private final ApiMessage spared;                    // null if the broker's response is not used

    private Rejection(Call call, Predicate<Message> isRejected, byte[] error, ApiMessage spared) {
        this.call = call;
        this.isRejected = isRejected;
        this.error = error;
        this.spared = spared;
    }

    /**
     * Returns nothing if the response has no place for the error.
     *
     * @param isRejected gets each entry of the request's list of topics
     */
    static Optional<Rejection> of(Call call, Errors error, Predicate<Message> isRejected) {
        if (call.header().apiKey() == ApiKeys.API_VERSIONS && SaslClientAuthenticator.isReserved(call.header().correlationId())) {
            return Optional.empty();                    // Java's client ignores this error before its login, and asks again later
        }
        var spared = without(call, isRejected);
        var sparesTopics = !TopicLists.in(spared).isEmpty();
        if (!call.hasResponse()) {
            return Optional.of(new Rejection(call, isRejected, null, sparesTopics ? spared : null));
        }
        var part = Call.read(call.broker(), RawConnection.frame(call.header(), without(call, isRejected.negate())));
        var frame = frameOf(call, responseTo(part.request(), error));
        var received = call.readResponse(frame);        // an old version may have lost the error
        var hasTopics = !TopicLists.in(received.data()).isEmpty();
        var isMetadata = call.header().apiKey() == ApiKeys.METADATA;
        if (isMetadata && error == Errors.REBOOTSTRAP_REQUIRED && call.header().apiVersion() >= 13) {
            return Optional.of(new Rejection(call, isRejected, frame, null));
        }
        var hasError = isMetadata ? hasTopics : hasError(received);
        var isSplit = isMetadata || hasTopics && sparesTopics;
        if (!hasError) {
            return Optional.empty();
        }
        return Optional.of(new Rejection(call, isRejected, frame, isSplit ? spared : null));
    }

    /** The counts of some responses leave out the error of the whole. */
    private static boolean hasError(AbstractResponse response) {
        return response.errorCounts().keySet().stream().anyMatch(each -> each != Errors.NONE)
            || TopicLists.get(response.data(), "errorCode").filter(code -> !code.equals(Errors.NONE.code())).isPresent();
    }

    private static ApiMessage without(Call call, Predicate<Message> topics) {
        var copy = (ApiMessage) call.request().data().duplicate();
        TopicLists.in(copy).removeIf(topics);
        return copy;
    }

    /** Kafka's own response for a Fetch names no partitions, and a consumer takes each such error for one of its session. */
    private static AbstractResponse responseTo(AbstractRequest request, Errors error) {
        if (!(request instanceof FetchRequest fetch) || error.name().contains("FETCH_SESSION")) {
            return request.getErrorResponse(0, error.exception());
        }
        var topics = fetch.data().topics().stream().map(topic -> new FetchableTopicResponse()
            .setTopic(topic.topic()).setTopicId(topic.topicId()).setPartitions(topic.partitions().stream()
                .map(each -> FetchResponse.partitionResponse(each.partition(), error)).toList()));
        return FetchResponse.of(new FetchResponseData().setResponses(topics.toList()));
    }

    boolean sparesTopics() {
        return spared != null;
    }

    /** Returns the frame that the broker gets in place of the request. */
    byte[] forBroker() {
        if (spared != null || OF_LOGIN.contains(call.header().apiKey())) {
            return RawConnection.bytesOf(call.header(), spared != null ? spared : call.request().data());
        }
        var harmless = new RequestHeader(ApiKeys.API_VERSIONS, (short) 0, "rule", call.header().correlationId());
        return RawConnection.bytesOf(harmless, new ApiVersionsRequestData());
    }

    /** Returns the frame that the client gets in place of the broker's response. */
    byte[] forClient(byte[] ofBroker) {
        if (spared == null) {
            return error;
        }
        var response = call.readResponse(ofBroker);
        var topics = TopicLists.in(response.data());
        topics.removeIf(isRejected);                    // a fetch session remembers them
        TopicLists.in(call.readResponse(error).data()).forEach(topic -> topics.add(topic.duplicate()));
        return frameOf(call, response);
    }

    private static byte[] frameOf(Call call, AbstractResponse response) {
        var header = call.header().toResponseHeader();
        var version = call.header().apiVersion();
        return Frames.of(RequestUtils.serialize(header.data(), header.headerVersion(), response.data(), version));
    }
}
