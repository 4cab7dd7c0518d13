package minibroker.security;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import minibroker.metadata.MetadataImage;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Checks the logins of one listener. kafka-clients has the server's side of both mechanisms, and calls back for the user's data.
 *
 * <pre>
 *   PLAIN   the client sends its password                    users and passwords are in sasl.jaas.config
 *   SCRAM   the client proves that it knows its password     users and salted hashes are in the metadata
 * </pre>
 *
 * <p>Loop thread only.
 */
final class Passwords {
    /** kafka-clients parses SCRAM's messages with regular expressions that need a stack frame for each character. */
    private static final int LARGEST_SCRAM_MESSAGE_BYTES = 1_000;

    private final ListenerSecurity security;
    private final Supplier<MetadataImage> image;
    private final Optional<ScramUsers.Credential> ofNodes;

    Passwords(ListenerSecurity security, Supplier<MetadataImage> image) {
        this.security = security;
        this.image = image;
        this.ofNodes = security.nodeLogin().filter(login -> ScramMechanism.isScram(login.mechanism()))
                .map(ScramHashes::ofPassword);
    }

    Attempt begin(String mechanism) {
        return new Attempt(mechanism);
    }

    /** One login. */
    final class Attempt {
        private final String mechanism;
        private final SaslServer server;
        private String name;                                    // null until the client has named a user
        private boolean exists;

        private Attempt(String mechanism) {
            this.mechanism = mechanism;
            try {
                this.server = ScramMechanism.isScram(mechanism)
                        ? new ScramSaslServer(ScramMechanism.forMechanismName(mechanism), Map.of(), this::lookUp)
                        : new PlainSaslServer(this::lookUp);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("broken invariant: each JDK has the algorithms of " + mechanism, e);
            }
        }

        String mechanism() {
            return mechanism;
        }

        /** Returns the user, when the login has succeeded. */
        Optional<String> user() {
            return server.isComplete() ? Optional.of(server.getAuthorizationID()) : Optional.empty();
        }

        /**
         * Returns the answer to the client's next message.
         *
         * @throws SaslException with a message for the log. It quotes neither the client nor kafka-clients, and names only users
         *                       that exist, because a confused client can put its password anywhere
         */
        byte[] evaluate(byte[] message) throws SaslException {
            if (ScramMechanism.isScram(mechanism) && message.length > LARGEST_SCRAM_MESSAGE_BYTES) {
                throw new SaslException("a message of SCRAM has more than " + LARGEST_SCRAM_MESSAGE_BYTES + " bytes");
            }
            try {
                return server.evaluateResponse(message);
            } catch (SaslException | RuntimeException e) {
                throw new SaslException(name == null ? "the client's message is not a valid one of " + mechanism
                        : exists ? "wrong password for the user %s (%s)".formatted(name, mechanism)
                        : "the client names a user that has no password for " + mechanism);
            }
        }

        private void lookUp(Callback[] questions) {
            for (var question : questions) {
                if (question instanceof NameCallback user) {
                    name = user.getDefaultName();
                } else if (question instanceof PlainAuthenticateCallback plain) {
                    plain.authenticated(isPasswordOfUser(new String(plain.password())));
                } else if (question instanceof ScramCredentialCallback scram) {
                    scram.scramCredential(ScramHashes.forKafka(credentialOfUser()));
                }
            }
        }

        /** The time of the comparison depends only on the length of what the client has sent. */
        private boolean isPasswordOfUser(String given) {
            var password = security.mechanisms().get(mechanism).passwordOf(name);
            exists = password.isPresent();
            return MessageDigest.isEqual(given.getBytes(UTF_8), password.orElse("?").getBytes(UTF_8)) && exists;
        }

        /** SCRAM sends the user's salt before it checks anything. An unknown user gets one, too, and fails in the same step. */
        private ScramUsers.Credential credentialOfUser() {
            var users = ScramUsers.in(image.get());
            var known = users.find(name, mechanism)
                    .or(() -> ofNodes.filter(node -> node.user().equals(name) && node.mechanism().equals(mechanism)));
            exists = known.isPresent();
            var decoy = ScramHashes.decoy(users, name, mechanism);         // also for known users, so that both take as long
            return known.orElse(decoy);
        }
    }
}
