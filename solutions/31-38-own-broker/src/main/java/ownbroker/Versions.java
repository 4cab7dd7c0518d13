package ownbroker;

import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The requests that this broker serves, each up to a version that is old enough to be simple. A client uses the highest version
 * that both sides know, so this table decides which features it expects.
 */
final class Versions {
    private static final Map<ApiKeys, Integer> HIGHEST = new EnumMap<>(ApiKeys.class);

    static {
        HIGHEST.put(ApiKeys.API_VERSIONS, (int) ApiKeys.API_VERSIONS.latestVersion());
        HIGHEST.put(ApiKeys.METADATA, 8);
        HIGHEST.put(ApiKeys.CREATE_TOPICS, 4);
        // since::32
        HIGHEST.put(ApiKeys.INIT_PRODUCER_ID, 1);
        HIGHEST.put(ApiKeys.PRODUCE, 8);
        HIGHEST.put(ApiKeys.LIST_OFFSETS, 3);
        HIGHEST.put(ApiKeys.FETCH, 11);
        // end::32
        // since::34
        HIGHEST.put(ApiKeys.FIND_COORDINATOR, 2);
        HIGHEST.put(ApiKeys.JOIN_GROUP, 3);
        HIGHEST.put(ApiKeys.SYNC_GROUP, 2);
        HIGHEST.put(ApiKeys.HEARTBEAT, 2);
        HIGHEST.put(ApiKeys.LEAVE_GROUP, 2);
        HIGHEST.put(ApiKeys.OFFSET_COMMIT, 6);
        HIGHEST.put(ApiKeys.OFFSET_FETCH, 5);
        // end::34
        HIGHEST.put(ApiKeys.DESCRIBE_QUORUM, 0); // since::36
    }

    private Versions() {
    }

    static boolean serves(Request request) {
        return request.body().version() <= HIGHEST.getOrDefault(request.api(), -1);
    }

    static ApiVersionsResponseData answer(Request request) {
        var error = request.header().isApiVersionSupported() ? Errors.NONE : Errors.UNSUPPORTED_VERSION;
        var response = new ApiVersionsResponseData().setErrorCode(error.code());
        HIGHEST.forEach((api, highest) -> response.apiKeys()
            .add(new ApiVersion().setApiKey(api.id).setMinVersion(lowest(api)).setMaxVersion(highest.shortValue())));
        return response;
    }

    /** No client sends Produce below version 3. But if version 0 is not offered, librdkafka silently does not compress. */
    private static short lowest(ApiKeys api) {
        return api == ApiKeys.PRODUCE ? 0 : api.oldestVersion();
    }
}
