package minibroker.security;

import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/** How this node logs in at the others. */
public record NodeLogin(String mechanism, String user, Password password) {
    /** Returns the client's side of one login. */
    SaslClient newClient() throws SaslException {
        if (!ScramMechanism.isScram(mechanism)) {
            return Sasl.createSaslClient(new String[] {mechanism}, null, "kafka", null, Map.of(), this::answer);
        }
        return new ScramSaslClient.ScramSaslClientFactory()
                .createSaslClient(new String[] {mechanism}, null, "kafka", null, Map.of(), this::answer);
    }

    private void answer(Callback[] questions) {
        for (var question : questions) {
            if (question instanceof NameCallback name) {
                name.setName(user);
            } else if (question instanceof PasswordCallback secret) {
                secret.setPassword(password.value().toCharArray());
            }
        }
    }
}
