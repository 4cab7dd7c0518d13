package minibroker.security;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import minibroker.metadata.ClusterMetadata;
import minibroker.runtime.EventLoop;
import minibroker.topics.AdminResponse;
import minibroker.wire.ApiContext;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.AlterClientQuotasResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeClientQuotasResponse;

/** Answers the requests with which {@code kafka-configs} manages quotas. Kafka: {@code ClientQuotaControlManager}. */
public final class QuotasHandler {
    private static final String USER = ClientQuotaEntity.USER;
    private static final String CLIENT_ID = ClientQuotaEntity.CLIENT_ID;
    private static final List<String> KEYS = List.of(Quotas.PRODUCER_RATE, Quotas.CONSUMER_RATE);

    private final EventLoop loop;
    private final ClusterMetadata metadata;

    public QuotasHandler(EventLoop loop, ClusterMetadata metadata) {
        this.loop = loop;
        this.metadata = metadata;
    }

    public void addTo(RequestTable table) {
        table.put(ApiKeys.DESCRIBE_CLIENT_QUOTAS, new ClusterOnlyHandler(AclOperation.DESCRIBE_CONFIGS, this::describe))
                .put(ApiKeys.ALTER_CLIENT_QUOTAS, new ClusterOnlyHandler(AclOperation.ALTER_CONFIGS, this::alter));
    }

    private void describe(ApiContext context, AbstractRequest request, Responder reply) {
        var filter = ((DescribeClientQuotasRequest) request).data();
        try {
            filter.components().forEach(QuotasHandler::check);
        } catch (ApiException e) {
            reply.reply(request.getErrorResponse(0, e));
            return;
        }
        var found = new LinkedHashMap<ClientQuotaEntity, Map<String, Double>>();
        Quotas.in(metadata.image()).rates().forEach((entity, rates) -> {
            var names = namesOf(entity);
            if (filter.components().stream().allMatch(component -> matches(component, names))
                    && (!filter.strict() || names.size() == filter.components().size())) {
                var values = found.computeIfAbsent(new ClientQuotaEntity(names), any -> new TreeMap<>());
                rates.forEach((key, rate) -> values.put(key, (double) rate));
            }
        });
        reply.reply(DescribeClientQuotasResponse.fromQuotaEntities(found, 0));
    }

    private static void check(ComponentData component) {
        if (!ClientQuotaEntity.isValidEntityType(component.entityType())) {
            throw Errors.UNSUPPORTED_VERSION.exception("There is no entity type " + component.entityType());
        }
        if (component.matchType() < 0 || component.matchType() > DescribeClientQuotasRequest.MATCH_TYPE_SPECIFIED
                || (component.matchType() == DescribeClientQuotasRequest.MATCH_TYPE_EXACT) != (component.match() != null)) {
            throw new InvalidRequestException("A filter has a name if, and only if, its match type is 0; the others are 1 and 2");
        }
    }

    private static boolean matches(ComponentData component, Map<String, String> names) {
        return names.containsKey(component.entityType())
                && (component.matchType() == DescribeClientQuotasRequest.MATCH_TYPE_SPECIFIED
                        || Objects.equals(component.match(), names.get(component.entityType())));
    }

    private void alter(ApiContext context, AbstractRequest body, Responder reply) {
        var request = (AlterClientQuotasRequest) body;
        new AdminResponse(loop, AdminResponse.NO_TIMEOUT, request, reply).decide(metadata, request.entries(),
                request.validateOnly(), (image, change) -> records(change), (image, change, error) -> Map.entry(change, error),
                results -> {
                    var errors = new LinkedHashMap<ClientQuotaEntity, ApiError>();
                    results.forEach(result -> errors.put(result.getKey().entity(), result.getValue()));
                    return AlterClientQuotasResponse.fromQuotaEntities(errors, 0);
                });
    }

    /** Tools remove all of Kafka's quotas that they do not set. That succeeds, even for those that this broker does not have. */
    static List<Quotas.QuotaRecord> records(ClientQuotaAlteration change) {
        var names = change.entity().entries();
        if (names.keySet().equals(Set.of(ClientQuotaEntity.IP)) && change.ops().stream().allMatch(op -> op.value() == null)) {
            return List.of();
        }
        var entity = entityOf(names);
        return change.ops().stream().filter(op -> op.value() != null || KEYS.contains(op.key()))
                .map(op -> new Quotas.QuotaRecord(entity, checkedKey(op.key()), rateOf(op.value()))).toList();
    }

    private static String checkedKey(String key) {
        if (!KEYS.contains(key)) {
            throw new InvalidRequestException("This broker has the quotas %s and %s, but not %s"
                    .formatted(Quotas.PRODUCER_RATE, Quotas.CONSUMER_RATE, key));
        }
        return key;
    }

    private static long rateOf(Double valueOrNull) {
        if (valueOrNull != null && !(valueOrNull >= 1 && valueOrNull <= Long.MAX_VALUE && valueOrNull % 1 == 0)) {
            throw new InvalidRequestException("A quota is a whole number of bytes, at least 1, and not " + valueOrNull);
        }
        return valueOrNull == null ? 0 : valueOrNull.longValue();
    }

    // In the protocol, an entity is a map from its types to their names, in which null stands for the default.

    private static Quotas.Entity entityOf(Map<String, String> names) {
        if (names.isEmpty() || !List.of(USER, CLIENT_ID).containsAll(names.keySet()) || names.containsValue("")) {
            throw new InvalidRequestException("A quota is for a user, a client-id or both, and their names must not be empty");
        }
        return new Quotas.Entity(scopeOf(names, USER), names.get(USER), scopeOf(names, CLIENT_ID), names.get(CLIENT_ID));
    }

    private static Quotas.Scope scopeOf(Map<String, String> names, String type) {
        if (!names.containsKey(type)) {
            return Quotas.Scope.SHARED;
        }
        return names.get(type) == null ? Quotas.Scope.DEFAULT : Quotas.Scope.NAMED;
    }

    private static Map<String, String> namesOf(Quotas.Entity entity) {
        var names = new LinkedHashMap<String, String>();
        if (entity.userScope() != Quotas.Scope.SHARED) {
            names.put(USER, entity.userScope() == Quotas.Scope.NAMED ? entity.user() : null);
        }
        if (entity.clientScope() != Quotas.Scope.SHARED) {
            names.put(CLIENT_ID, entity.clientScope() == Quotas.Scope.NAMED ? entity.clientId() : null);
        }
        return names;
    }
}
