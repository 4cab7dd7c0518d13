package brokerfromscratch.checks.security;

import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Makes a request of any kind and version from its schema, so it also knows the requests that a later layer adds. Each list has
 * one element, and each topic, group and transactional id has the same name.
 */
record AnyRequest(String name, Uuid topicId) {
    /** What everybody may ask, as in Kafka. Metadata is not here, because it shows only the brokers to everybody. */
    static final Set<ApiKeys> OPEN =
            EnumSet.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE, ApiKeys.DESCRIBE_CLUSTER);

    private static final Set<Errors> REFUSALS = EnumSet.of(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED,
            Errors.CLUSTER_AUTHORIZATION_FAILED, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    private static final Map<String, String> TEXTS =
            Map.of("host", "*", "principal", "User:nobody", "entity_type", "user", "transactional_id_pattern", ".*");
    private static final Map<String, Integer> NUMBERS = Map.of("acks", 1, "replica_id", -1, "resource_type", 2,
            "resource_type_filter", 2, "resource_pattern_type", 3, "pattern_type_filter", 3, "operation", 3, "permission_type", 3,
            "duration_filter", -1, "response_partition_limit", 100);

    /** Returns the versions that a broker accepts for a line of its ApiVersions response. */
    static List<Short> versions(ApiVersion line) {
        var api = ApiKeys.forId(line.apiKey());
        return IntStream.rangeClosed(api.oldestVersion(), Math.min(line.maxVersion(), api.latestVersion(false)))
                .mapToObj(version -> (short) version).toList();
    }

    /** These requests have no error for a user without rights. Their lists are empty instead. */
    static boolean onlyLists(ApiKeys api, short version) {
        return api == ApiKeys.LIST_GROUPS || api == ApiKeys.LIST_TRANSACTIONS || api == ApiKeys.DESCRIBE_LOG_DIRS && version < 3;
    }

    /** Returns what is wrong with the response to a user without rights; empty if it refuses. */
    Optional<String> flawOf(AbstractResponse response, short version) {
        var errors = EnumSet.of(Errors.NONE);
        Pattern.compile("[eE]rrorCode=(\\d+)").matcher(response.data().toString()).results()
                .forEach(code -> errors.add(Errors.forCode(Short.parseShort(code.group(1)))));
        errors.remove(Errors.NONE);
        var refuses = onlyLists(response.apiKey(), version) ? errors.isEmpty() && !response.data().toString().contains(name)
                : !errors.isEmpty() && REFUSALS.containsAll(errors);
        return refuses ? Optional.empty() : Optional.of(response.apiKey() + " v" + version + ": " + response.data());
    }

    ApiMessage of(ApiKeys api, short version) {
        var struct = struct(api.messageType.requestSchemas()[version]);
        var bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        var request = api.messageType.newRequest();
        request.read(new ByteBufferAccessor(bytes.flip()), version);
        return request;
    }

    private Struct struct(Schema schema) {
        var struct = new Struct(schema);
        for (var field : schema.fields()) {
            var hasName = field.def.name.equals("topic_id") && schema.get("name") != null;       // only one of them is allowed
            struct.set(field, hasName ? Uuid.ZERO_UUID : value(field.def.name, field.def.type));
        }
        return struct;
    }

    private Object value(String field, org.apache.kafka.common.protocol.types.Type type) {
        if (type instanceof TaggedFields) {
            return new TreeMap<>();
        } else if (type instanceof Schema schema) {
            return struct(schema);
        } else if (type.isArray()) {
            return field.matches(".*_filters?") ? new Object[0] : new Object[] {value(field, type.arrayElementType().get())};
        }
        int number = NUMBERS.getOrDefault(field, field.endsWith("timeout_ms") ? 10_000 : 0);
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", "")) {
            case "STRING" -> TEXTS.getOrDefault(field, name);
            case "UUID" -> topicId;
            case "BOOLEAN" -> field.equals("require_stable") || field.equals("allow_auto_topic_creation");
            case "INT8" -> (byte) number;
            case "INT16" -> (short) number;
            case "INT32", "UINT16" -> number;
            case "INT64" -> (long) number;
            case "FLOAT64" -> 1.0;
            case "BYTES" -> ByteBuffer.wrap(new byte[] {1});
            case "RECORDS" -> MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {1}));
            default -> throw new IllegalArgumentException("add a value for the type " + type + " of " + field);
        };
    }
}
