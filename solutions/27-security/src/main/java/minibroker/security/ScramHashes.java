package minibroker.security;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.util.Base64;
import minibroker.runtime.SecretBytes;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Makes the credentials of SCRAM, with the formulas of kafka-clients. */
final class ScramHashes {
    private static final int SALT_BITS = 130;                   // Kafka's tools write a number of this size in base 36
    private static final int SECRET_BYTES = 32;

    private ScramHashes() {}

    /** {@code kafka-configs} hashes a new password itself, so the broker never sees it. */
    static ScramUsers.Credential ofSaltedPassword(String user, String mechanism, int iterations, byte[] salt, byte[] salted) {
        var keys = formatter(mechanism).generateCredential(salt, salted, iterations);
        return new ScramUsers.Credential(user, mechanism, iterations, text(salt), text(keys.storedKey()), text(keys.serverKey()));
    }

    static ScramUsers.Credential ofPassword(NodeLogin login) {
        var iterations = ScramMechanism.forMechanismName(login.mechanism()).minIterations();
        var keys = formatter(login.mechanism()).generateCredential(login.password().value(), iterations);
        return new ScramUsers.Credential(login.user(), login.mechanism(), iterations, text(keys.salt()), text(keys.storedKey()),
                text(keys.serverKey()));
    }

    /**
     * Returns a credential for a user that does not exist. No password fits, because its key is longer than a hash. It looks
     * like those of real users: the salt is the same each time and on each broker, and the iterations are those of a real user.
     */
    static ScramUsers.Credential decoy(ScramUsers users, String user, String mechanism) {
        var hash = formatter(mechanism).hash((user + "," + users.secret()).getBytes(UTF_8));
        var salt = new BigInteger(1, hash).mod(BigInteger.TWO.pow(SALT_BITS)).toString(Character.MAX_RADIX);
        var real = users.of(mechanism);
        var iterations = real.isEmpty() ? ScramMechanism.forMechanismName(mechanism).minIterations()
                : real.firstEntry().getValue().iterations();
        var key = text(new byte[hash.length + 1]);
        return new ScramUsers.Credential(user, mechanism, iterations, text(salt.getBytes(UTF_8)), key, key);
    }

    static ScramUsers.SecretRecord newSecret() {
        return new ScramUsers.SecretRecord(text(SecretBytes.next(SECRET_BYTES)));
    }

    static ScramCredential forKafka(ScramUsers.Credential credential) {
        var base64 = Base64.getDecoder();
        return new ScramCredential(base64.decode(credential.salt()), base64.decode(credential.storedKey()),
                base64.decode(credential.serverKey()), credential.iterations());
    }

    private static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static ScramFormatter formatter(String mechanism) {
        try {
            return new ScramFormatter(ScramMechanism.forMechanismName(mechanism));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("broken invariant: each JDK has the algorithms of " + mechanism, e);
        }
    }
}
