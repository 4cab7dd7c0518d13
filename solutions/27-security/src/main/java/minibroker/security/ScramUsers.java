package minibroker.security;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.wire.StorableTexts;
import org.pcollections.TreePMap;

/**
 * The users of SCRAM, as a part of the metadata. Immutable.
 *
 * @param byMechanism for each mechanism, the credentials by user
 * @param secret      random bytes from which all brokers compute the same salt for a user that does not exist; empty until the
 *                    first user is created
 */
public record ScramUsers(TreePMap<String, TreePMap<String, Credential>> byMechanism, String secret)
        implements MetadataImage.Part {
    private static final ScramUsers NONE = new ScramUsers(TreePMap.empty(), "");

    /** A user has a password. It cannot be computed from these values (RFC 5802, section 3), which are in Base64. */
    public record Credential(String user, String mechanism, int iterations, String salt, String storedKey, String serverKey)
            implements MetadataRecord {
        public Credential {
            user = StorableTexts.shortened(user);
        }

        @Override
        public MetadataImage applyTo(MetadataImage image) {
            var users = in(image);
            return image.withPart(users.with(mechanism, users.of(mechanism).plus(user, this)));
        }

        @Override
        public String toString() {
            return "the credential of " + user + " for " + mechanism;
        }
    }

    /** A user has no password for this mechanism any longer. */
    public record RemovalRecord(String user, String mechanism) implements MetadataRecord {
        @Override
        public MetadataImage applyTo(MetadataImage image) {
            var users = in(image);
            return image.withPart(users.with(mechanism, users.of(mechanism).minus(StorableTexts.shortened(user))));
        }
    }

    /** The cluster has this {@link ScramUsers#secret}. */
    public record SecretRecord(String secret) implements MetadataRecord {
        @Override
        public MetadataImage applyTo(MetadataImage image) {
            return image.withPart(new ScramUsers(in(image).byMechanism(), secret));
        }

        @Override
        public String toString() {
            return "the secret of SCRAM";
        }
    }

    public static ScramUsers in(MetadataImage image) {
        return image.part(ScramUsers.class).orElse(NONE);
    }

    /** Returns the records that add the first users; none if the cluster has ever had one, so a deleted user does not return. */
    public List<MetadataRecord> recordsOfFirst(List<Credential> users) {
        return users.isEmpty() || !secret.isEmpty() ? List.of()
                : Stream.<MetadataRecord>concat(Stream.of(ScramHashes.newSecret()), users.stream()).toList();
    }

    TreePMap<String, Credential> of(String mechanism) {
        return byMechanism.getOrDefault(mechanism, TreePMap.empty());
    }

    Optional<Credential> find(String user, String mechanism) {
        return Optional.ofNullable(of(mechanism).get(user));
    }

    List<Credential> all() {
        return byMechanism.values().stream().flatMap(users -> users.values().stream()).toList();
    }

    private ScramUsers with(String mechanism, TreePMap<String, Credential> users) {
        return new ScramUsers(users.isEmpty() ? byMechanism.minus(mechanism) : byMechanism.plus(mechanism, users), secret);
    }

    @Override
    public List<MetadataRecord> toRecords() {
        return Stream.<MetadataRecord>concat(Stream.of(new SecretRecord(secret)), all().stream()).toList();
    }

    @Override
    public String toString() {
        return all().toString();
    }
}
