package minibroker.wire;

import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * The version of each request that brokers send to each other.
 *
 * <p><b>Invariant:</b> the last release accepts each of them. A broker closes the connection if it gets a version that it does
 * not know, so with the newest versions of kafka-clients, an update of that library would break a rolling upgrade. Raise a
 * number only after a release has accepted it. Kafka's brokers use ApiVersions and {@code metadata.version} instead.
 */
public final class PeerVersions {
    static final Map<ApiKeys, Integer> VERSIONS = new EnumMap<>(ApiKeys.class);

    static {
        VERSIONS.put(ApiKeys.PRODUCE, 13);
        VERSIONS.put(ApiKeys.FETCH, 18);
        VERSIONS.put(ApiKeys.LIST_OFFSETS, 11);
        VERSIONS.put(ApiKeys.SASL_HANDSHAKE, 1);
        VERSIONS.put(ApiKeys.API_VERSIONS, 5);
        VERSIONS.put(ApiKeys.ADD_PARTITIONS_TO_TXN, 5);
        VERSIONS.put(ApiKeys.WRITE_TXN_MARKERS, 2);
        VERSIONS.put(ApiKeys.SASL_AUTHENTICATE, 2);
        VERSIONS.put(ApiKeys.VOTE, 2);
        VERSIONS.put(ApiKeys.BEGIN_QUORUM_EPOCH, 1);
        VERSIONS.put(ApiKeys.DESCRIBE_QUORUM, 2);
        VERSIONS.put(ApiKeys.FETCH_SNAPSHOT, 1);
        VERSIONS.put(ApiKeys.READ_SHARE_GROUP_STATE, 0);
        VERSIONS.put(ApiKeys.WRITE_SHARE_GROUP_STATE, 1);
    }

    private PeerVersions() {}

    /** Returns the version in which a broker sends this request. */
    public static short of(ApiKeys api) {
        if (!VERSIONS.containsKey(api)) {
            throw new IllegalStateException("broken invariant: PeerVersions has no version of " + api);
        }
        return VERSIONS.get(api).shortValue();
    }

    /** Builds a request for another broker. The builder's own {@code build()} would choose the library's newest version. */
    public static <R extends AbstractRequest> R build(AbstractRequest.Builder<R> request) {
        return request.build(of(request.apiKey()));
    }
}
