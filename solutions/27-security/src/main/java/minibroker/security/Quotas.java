package minibroker.security;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.wire.StorableTexts;
import org.pcollections.TreePMap;

/**
 * The quotas of the cluster, as a part of its metadata: how many bytes a second a client may write to each broker, and read from
 * it. Immutable. Kafka: {@code ClientQuotasImage}.
 *
 * @param rates by who they are for, and then by {@link #PRODUCER_RATE} or {@link #CONSUMER_RATE}
 */
public record Quotas(TreePMap<Entity, TreePMap<String, Long>> rates) implements MetadataImage.Part {
    static final String PRODUCER_RATE = "producer_byte_rate";
    static final String CONSUMER_RATE = "consumer_byte_rate";
    private static final Quotas NONE = new Quotas(TreePMap.empty());

    /** What an entity says about the user, or about the client id. From the most specific to the least. */
    public enum Scope {
        /** The one with this name. */
        NAMED,
        /** Each one that has no quota of its own. */
        DEFAULT,
        /** Nothing: all share the quota. */
        SHARED
    }

    /** Who a quota is for. A name is empty unless its scope is {@code NAMED}. */
    public record Entity(Scope userScope, String user, Scope clientScope, String clientId) implements Comparable<Entity> {
        private static final Comparator<Entity> ORDER = Comparator.comparing(Entity::userScope).thenComparing(Entity::user)
                .thenComparing(Entity::clientScope).thenComparing(Entity::clientId);

        public Entity {
            user = userScope == Scope.NAMED ? StorableTexts.shortened(user) : "";
            clientId = clientScope == Scope.NAMED ? StorableTexts.shortened(clientId) : "";
        }

        @Override
        public int compareTo(Entity other) {
            return ORDER.compare(this, other);
        }
    }

    /** A quota is set; 0 removes it. */
    public record QuotaRecord(Entity entity, String key, long bytesPerSecond) implements MetadataRecord {
        @Override
        public MetadataImage applyTo(MetadataImage image) {
            var all = in(image).rates();
            var before = all.getOrDefault(entity, TreePMap.empty());
            var after = bytesPerSecond == 0 ? before.minus(key) : before.plus(key, bytesPerSecond);
            return image.withPart(new Quotas(after.isEmpty() ? all.minus(entity) : all.plus(entity, after)));
        }

        @Override
        public boolean isGrowth() {
            return bytesPerSecond > 0;
        }
    }

    /** The quota of a client. All clients with an equal {@code account} share it. */
    record Quota(String account, long bytesPerSecond) {}

    public static Quotas in(MetadataImage image) {
        return image.part(Quotas.class).orElse(NONE);
    }

    /** Returns the most specific quota of a client. The user counts before the client id, which a client can choose freely. */
    Optional<Quota> find(String key, String user, String clientId) {
        for (var userScope : Scope.values()) {
            for (var clientScope : Scope.values()) {
                var rate = rates.getOrDefault(new Entity(userScope, user, clientScope, clientId), TreePMap.empty()).get(key);
                if (rate != null) {
                    var ofClient = clientScope == Scope.SHARED ? "" : "\0" + clientId;
                    return Optional.of(new Quota((userScope == Scope.SHARED ? "" : user) + ofClient, rate));
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public List<MetadataRecord> toRecords() {
        var records = new ArrayList<MetadataRecord>();
        rates.forEach((entity, byKey) -> byKey.forEach((key, rate) -> records.add(new QuotaRecord(entity, key, rate))));
        return records;
    }
}
