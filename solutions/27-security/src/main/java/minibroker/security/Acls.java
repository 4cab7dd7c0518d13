package minibroker.security;

import java.util.List;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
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

    @Override
    public List<MetadataRecord> toRecords() {
        return all.stream().<MetadataRecord>map(acl -> new AclRecord(acl, false)).toList();
    }
}
