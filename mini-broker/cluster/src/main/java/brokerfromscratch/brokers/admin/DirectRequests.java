package brokerfromscratch.brokers.admin;

import brokerfromscratch.testkit.RawConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * Asks the brokers directly, so that no rule and no observer sees that. Kafka's Admin would follow the advertised addresses to
 * the links, and would need longer to start than the broker.
 *
 * @param portOf returns 0 for a broker that cannot answer
 * @param login  the message of PLAIN, which is a user and a password with a zero before each; null without logins
 * @param highestVersion limits the version of each request; it may throw an exception if the brokers offer none
 */
public record DirectRequests(List<Integer> ids, IntUnaryOperator portOf, String login, ToIntFunction<ApiKeys> highestVersion) {
    public static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(10);

    /** Returns nothing, or throws, if it has to be asked again. */
    public interface Question<T> {
        Optional<T> ask() throws IOException;
    }

    /** For brokers that offer all versions. */
    public DirectRequests(List<Integer> ids, IntUnaryOperator portOf, String login) {
        this(ids, portOf, login, ApiKeys::latestVersion);
    }

    /** Returns the brokers that can answer; at least one. */
    public List<Integer> working() {
        var working = ids.stream().filter(id -> portOf.applyAsInt(id) != 0).toList();
        if (working.isEmpty()) {
            throw new IllegalStateException("all brokers are down or paused");
        }
        return working;
    }

    public AbstractResponse askAny(int version, ApiMessage request) throws IOException {
        return ask(working().get(0), version, request);
    }

    public AbstractResponse ask(int brokerId, int version, ApiMessage request) throws IOException {
        var port = ids.contains(brokerId) ? portOf.applyAsInt(brokerId) : 0;
        if (port == 0) {
            throw new IOException("broker " + brokerId + " is not ready");
        }
        var kind = ApiKeys.forId(request.apiKey());
        var offered = (short) Math.min(version, highestVersion.applyAsInt(kind));
        try (var connection = RawConnection.to(port, TIMEOUT)) {
            if (login != null) {
                connection.ask(ApiKeys.SASL_HANDSHAKE, (short) 1, new SaslHandshakeRequestData().setMechanism("PLAIN"));
                withoutErrors(connection.ask(ApiKeys.SASL_AUTHENTICATE, (short) 1,
                    new SaslAuthenticateRequestData().setAuthBytes(login.getBytes(StandardCharsets.UTF_8))));
            }
            return connection.ask(kind, offered, request);
        }
    }

    /** Returns the contents of a response, or throws if any part of it has an error. */
    public static ApiMessage withoutErrors(AbstractResponse response) throws IOException {
        var errors = response.errorCounts().keySet().stream().filter(error -> error != Errors.NONE).map(Errors::name).toList();
        if (!errors.isEmpty()) {
            throw new IOException(response.apiKey().name + " is answered with " + String.join(", ", errors));
        }
        return response.data();
    }

    /** Asks until there is an answer. {@code failure} is the beginning of a sentence that ends with the timeout. */
    public static <T> T await(String failure, Question<T> question) {
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        IOException last = null;
        while (deadline - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            try {
                var answer = question.ask();
                if (answer.isPresent()) {
                    return answer.get();
                }
            } catch (IOException e) {
                last = e;
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
        throw new IllegalStateException(failure + " within " + TIMEOUT.toSeconds() + " s", last);
    }
}
