package minibroker.security;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.pcollections.TreePSet;

/** The ACLs of the cluster, as a part of its metadata. Immutable. */
public record Acls(TreePSet<Acl> all) implements MetadataImage.Part {
    private static final Acls NONE = new Acls(TreePSet.empty());

    /** An ACL is added or removed. The ordinals of its enums are their codes in Kafka's protocol, so they never change. */
    public record AclRecord(Acl acl, boolean removed) implements MetadataRecord {
        @Override
        public MetadataImage applyTo(MetadataImage image) {
            var before = in(image).all();
            return image.withPart(new Acls(removed ? before.minus(acl) : before.plus(acl)));
        }
    }

    public static Acls in(MetadataImage image) {
        return image.part(Acls.class).orElse(NONE);
    }

    /** Returns the ACLs with exactly this pattern, for one user or for all. They are neighbours in the sorted set. */
    Stream<Acl> about(ResourceType type, PatternType patternType, String name, String userOrNull) {
        var lowest = new Acl(type, patternType, name, Objects.toString(userOrNull, ""), "", AclOperation.UNKNOWN,
                AclPermissionType.UNKNOWN);
        return Stream.iterate(all.ceiling(lowest), Objects::nonNull, all::higher)
                .takeWhile(acl -> acl.resourceType() == type && acl.patternType() == patternType && acl.name().equals(name))
                .takeWhile(acl -> userOrNull == null || acl.user().equals(userOrNull));
    }

    @Override
    public List<MetadataRecord> toRecords() {
        return all.stream().<MetadataRecord>map(acl -> new AclRecord(acl, false)).toList();
    }
}
