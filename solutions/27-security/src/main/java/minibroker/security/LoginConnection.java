package minibroker.security;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import minibroker.runtime.Clock;
import minibroker.runtime.Connection;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.OutgoingFrame;
import minibroker.wire.PeerVersions;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;

/**
 * The client's side of {@link LoginHandler}: logs in, and holds the requests of its user back until that is done. It logs in
 * again before the first request in the second half of a session.
 *
 * <p><b>Invariant:</b> during a login nothing else is sent, and responses come in order. So the first {@link #unanswered}
 * responses are for the user, and each later one is for the login. Loop thread only. Kafka: {@code SaslClientAuthenticator}.
 */
final class LoginConnection extends ForwardingConnection implements FrameHandler {
    private final Clock clock;
    private final NodeLogin login;
    private final FrameHandler user;
    private final Consumer<String> failures;
    private final ArrayDeque<OutgoingFrame> held = new ArrayDeque<>();
    private Connection next;
    private SaslClient client;
    private RequestHeader asked;                                // null unless a login is in progress
    private int unanswered;
    private long sessionNanos;                                  // 0 if the session does not end
    private long loggedInNanos;
    private boolean closed;

    LoginConnection(Clock clock, NodeLogin login, FrameHandler user, Consumer<String> failures) {
        this.clock = clock;
        this.login = login;
        this.user = user;
        this.failures = failures;
    }

    void begin(Connection connection) {
        next = connection;
        askForMechanism();
    }

    @Override
    Connection next() {
        return next;
    }

    @Override
    public void send(OutgoingFrame frame) {
        if (asked == null && sessionNanos > 0 && clock.nanos() - loggedInNanos > sessionNanos / 2) {
            askForMechanism();
        }
        if (asked == null || closed) {
            pass(frame);
        } else {
            held.add(frame);
        }
    }

    private void pass(OutgoingFrame frame) {
        unanswered++;
        next.send(frame);
    }

    @Override
    public void frame(Connection connection, ByteBuffer frame) {
        if (unanswered > 0 || asked == null) {
            unanswered--;
            user.frame(this, frame);
            return;
        }
        try {
            proceed(AbstractResponse.parseResponse(frame, asked));
            next.resume();
        } catch (SaslException | RuntimeException e) {
            var why = "this node cannot log in as %s with %s: %s".formatted(login.user(), login.mechanism(), e.getMessage());
            failures.accept(why);
            next.end(why);
        }
    }

    private void askForMechanism() {
        ask(PeerVersions.build(new SaslHandshakeRequest.Builder(new SaslHandshakeRequestData().setMechanism(login.mechanism()))));
    }

    private void proceed(AbstractResponse response) throws SaslException {
        if (response instanceof SaslHandshakeResponse handshake) {
            if (handshake.error() != Errors.NONE) {
                throw new SaslException("the other node has the mechanisms " + handshake.enabledMechanisms());
            }
            client = login.newClient();
            authenticate(client.evaluateChallenge(new byte[0]));
            return;
        }
        var answer = (SaslAuthenticateResponse) response;
        if (answer.error() != Errors.NONE) {
            throw new SaslException(answer.errorMessage());
        }
        var message = client.isComplete() ? null : client.evaluateChallenge(answer.saslAuthBytes());
        if (message == null) {
            loggedIn(answer.sessionLifetimeMs());
        } else {
            authenticate(message);
        }
    }

    private void authenticate(byte[] message) {
        ask(PeerVersions.build(new SaslAuthenticateRequest.Builder(new SaslAuthenticateRequestData().setAuthBytes(message))));
    }

    private void ask(AbstractRequest request) {
        asked = new RequestHeader(request.apiKey(), request.version(), "login", 0);
        next.send(new BytesFrame(request.serializeWithHeader(asked), () -> {}));
    }

    private void loggedIn(long sessionMs) {
        asked = null;
        sessionNanos = TimeUnit.MILLISECONDS.toNanos(sessionMs);
        loggedInNanos = clock.nanos();
        while (!held.isEmpty()) {
            pass(held.remove());
        }
    }

    @Override
    public void closed(Connection connection, String why) {
        closed = true;
        held.forEach(OutgoingFrame::release);
        held.clear();
        user.closed(this, why);
    }
}
