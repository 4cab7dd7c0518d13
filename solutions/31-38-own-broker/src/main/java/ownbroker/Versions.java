package ownbroker;

import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The requests that this broker serves, each up to a version that is old enough to be simple. */
final class Versions {
    private static final Map<ApiKeys, Integer> HIGHEST = new EnumMap<>(ApiKeys.class);

    static {
        HIGHEST.put(ApiKeys.API_VERSIONS, (int) ApiKeys.API_VERSIONS.latestVersion());
        HIGHEST.put(ApiKeys.METADATA, 8);
        HIGHEST.put(ApiKeys.CREATE_TOPICS, 4);
        HIGHEST.put(ApiKeys.DESCRIBE_CONFIGS, 2);
        HIGHEST.put(ApiKeys.INIT_PRODUCER_ID, 1);
        HIGHEST.put(ApiKeys.PRODUCE, 8);
        HIGHEST.put(ApiKeys.LIST_OFFSETS, 5);
        HIGHEST.put(ApiKeys.FETCH, 11);
        HIGHEST.put(ApiKeys.DELETE_TOPICS, 3);
        HIGHEST.put(ApiKeys.FIND_COORDINATOR, 2);
        HIGHEST.put(ApiKeys.OFFSET_COMMIT, 6);
        HIGHEST.put(ApiKeys.OFFSET_FETCH, 5);
        HIGHEST.put(ApiKeys.JOIN_GROUP, 3);
        HIGHEST.put(ApiKeys.SYNC_GROUP, 2);
        HIGHEST.put(ApiKeys.HEARTBEAT, 2);
        HIGHEST.put(ApiKeys.LEAVE_GROUP, 2);
        HIGHEST.put(ApiKeys.LIST_GROUPS, 2);
        HIGHEST.put(ApiKeys.DESCRIBE_GROUPS, 4);
        HIGHEST.put(ApiKeys.DESCRIBE_QUORUM, 0);
    }

    static ApiVersionsResponseData answer(Request request) {
        var response = new ApiVersionsResponseData();
        if (!request.header().isApiVersionSupported()) {
            response.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        }
        HIGHEST.forEach((api, highest) -> response.apiKeys().add(new ApiVersion()
            .setApiKey(api.id)
            // Unless Produce is offered from version 0, librdkafka does not compress.
            .setMinVersion(api == ApiKeys.PRODUCE ? 0 : api.oldestVersion())
            .setMaxVersion(highest.shortValue())));
        return response;
    }

    static boolean serves(Request request) {
        return request.body().version() <= HIGHEST.getOrDefault(request.api(), -1);
    }
}
