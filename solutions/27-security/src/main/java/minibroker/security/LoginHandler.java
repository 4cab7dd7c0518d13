package minibroker.security;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.security.sasl.SaslException;
import minibroker.runtime.Connection;
import minibroker.runtime.FrameHandler;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestTable;
import minibroker.wire.Responder;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;

/**
 * Stands between one connection and the broker's handlers, and lets only ApiVersions pass until the client has logged in.
 *
 * <pre>
 *   SaslHandshake      "I want to use SCRAM-SHA-256"
 *   SaslAuthenticate   one message of that mechanism: PLAIN has one, SCRAM has two
 *   other requests     until connections.max.reauth.ms is over; the client can log in again before (KIP-368)
 * </pre>
 *
 * <p>After version 0 of the handshake, the messages are bare frames without a header. Every failure closes the connection, so a
 * connection has one attempt. Loop thread only. Kafka: {@code SaslServerAuthenticator}.
 */
public final class LoginHandler implements FrameHandler {
    /** Fits into the small buffer that every connection gets, so strangers cannot take the large ones. */
    static final int LARGEST_FRAME_BYTES = 4_000;
    private static final long SHORTEST_SESSION_MS = 1_000;      // from one repeated login to the next
    private static final long LINGER_MS = 200;                  // a reset could overtake the response that explains it

    private final ClientAcceptor acceptor;
    private final Caller caller;
    private final FrameHandler requests;
    private final FrameHandler logins;
    private Passwords.Attempt attempt;                          // null unless a login is in progress
    private boolean expectsBareFrames;
    private String mechanism;                                   // null until the first login has succeeded
    private long loggedInMs;
    private boolean hasRepeated;
    private boolean hasFailed;

    LoginHandler(ClientAcceptor acceptor, Caller caller, FrameHandler requests) {
        this.acceptor = acceptor;
        this.caller = caller;
        this.requests = requests;
        this.logins = acceptor.handlerFor(caller, new RequestTable()
                .put(ApiKeys.SASL_HANDSHAKE, this::handshake).put(ApiKeys.SASL_AUTHENTICATE, this::authenticate));
        caller.connection().limitFrames(LARGEST_FRAME_BYTES);
        acceptor.unfinished().add(caller, () -> false);
    }

    /** Adds the requests of a login to a table, so that they are advertised. Only listeners without SASL pass them on to it. */
    public static RequestTable addTo(RequestTable table) {
        ApiHandler withoutSasl = (context, request, reply) -> {
            Caller.of(context).logRefusal("the client wants to log in, but this listener has no SASL; it needs security.protocol="
                    + context.request().securityProtocol);
            reply.reply(request.getErrorResponse(0, new IllegalSaslStateException("This listener does not use SASL")));
        };
        return table.put(ApiKeys.SASL_HANDSHAKE, withoutSasl).put(ApiKeys.SASL_AUTHENTICATE, withoutSasl);
    }

    @Override
    public void frame(Connection connection, ByteBuffer frame) {
        if (hasFailed) {
            return;                                             // the connection is about to be closed
        }
        var api = frame.remaining() < Short.BYTES ? -1 : frame.getShort(frame.position());
        if (expectsBareFrames) {
            acceptor.unfinished().noteStep(caller);
            bareMessage(frame);
        } else if (api == ApiKeys.SASL_HANDSHAKE.id || api == ApiKeys.SASL_AUTHENTICATE.id) {
            acceptor.unfinished().noteStep(caller);
            logins.frame(connection, frame);
        } else if (api == ApiKeys.API_VERSIONS.id || hasSession()) {
            requests.frame(connection, frame);
        } else if (mechanism == null) {
            caller.refuse("the client has not logged in; it needs security.protocol=" + acceptor.security().protocol());
        } else {
            caller.refuse("the session of " + caller.principal() + " has expired, and the client has not logged in again");
        }
    }

    private boolean hasSession() {
        return mechanism != null && (sessionMs() == 0 || nowMs() - loggedInMs < sessionMs());
    }

    private void handshake(ApiContext context, AbstractRequest request, Responder reply) {
        var wanted = ((SaslHandshakeRequest) request).data().mechanism();
        var enabled = List.copyOf(acceptor.security().mechanisms().keySet());
        var data = new SaslHandshakeResponseData().setMechanisms(enabled);
        if (attempt != null || mechanism != null && !mayRepeat(wanted, context.apiVersion())) {
            data.setErrorCode(Errors.ILLEGAL_SASL_STATE.code());
            fail("a SaslHandshake request at the wrong moment", reply, new SaslHandshakeResponse(data));
        } else if (!enabled.contains(wanted)) {
            data.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code());
            fail("the client's sasl.mechanism is " + wanted + ", but only " + enabled + " are enabled", reply,
                    new SaslHandshakeResponse(data));
        } else {
            attempt = acceptor.passwords().begin(wanted);
            expectsBareFrames = context.apiVersion() == 0;
            reply.reply(new SaslHandshakeResponse(data));
        }
    }

    private boolean mayRepeat(String wanted, short version) {
        var isTooEarly = hasRepeated && nowMs() - loggedInMs < Math.min(SHORTEST_SESSION_MS, sessionMs() / 2);
        return sessionMs() > 0 && version > 0 && wanted.equals(mechanism) && !isTooEarly;
    }

    private void authenticate(ApiContext context, AbstractRequest request, Responder reply) {
        if (attempt == null) {
            var why = "a SaslAuthenticate request without a SaslHandshake before it";
            fail(why, reply, request.getErrorResponse(0, new IllegalSaslStateException(why)));
            return;
        }
        try {
            var answer = evaluate(((SaslAuthenticateRequest) request).data().authBytes());
            reply.reply(new SaslAuthenticateResponse(new SaslAuthenticateResponseData().setAuthBytes(answer)
                    .setSessionLifetimeMs(attempt == null ? sessionMs() : 0)));
        } catch (SaslException e) {                             // only the log may say whether the user exists
            fail(e.getMessage(), reply, request.getErrorResponse(0,
                    new SaslAuthenticationException("Authentication failed: Invalid username or password")));
        }
    }

    private void bareMessage(ByteBuffer frame) {
        var message = new byte[frame.remaining()];
        frame.get(message);
        try {
            caller.connection().send(new BytesFrame(ByteBuffer.wrap(evaluate(message)), caller.connection()::resume));
        } catch (SaslException e) {
            fail(e.getMessage());
        }
    }

    /** Returns the answer to one message of the mechanism. After the last one, the client is logged in. */
    private byte[] evaluate(byte[] message) throws SaslException {
        var answer = attempt.evaluate(message);
        if (attempt.user().isPresent()) {
            logIn(attempt.user().get());
        }
        return answer;
    }

    private void logIn(String user) throws SaslException {
        if (mechanism != null && !user.equals(caller.principal().getName())) {
            throw new SaslException("the connection of " + caller.principal() + " logs in again as another user");
        }
        hasRepeated = mechanism != null;
        mechanism = attempt.mechanism();
        loggedInMs = nowMs();
        attempt = null;
        expectsBareFrames = false;
        caller.identify(user);
        caller.connection().limitFrames(Integer.MAX_VALUE);
        acceptor.unfinished().finish(caller);
    }

    /** Responds late, which slows down the guessing of passwords, and then closes the connection. */
    private void fail(String why, Responder reply, AbstractResponse response) {
        acceptor.shared().loop().schedule(acceptor.security().failureDelayMs(), () -> reply.guard(() -> reply.reply(response)));
        fail(why);
    }

    private void fail(String why) {
        hasFailed = true;
        caller.logRefusal(why);
        acceptor.shared().loop().schedule(acceptor.security().failureDelayMs() + LINGER_MS, () -> caller.connection().end(why));
    }

    @Override
    public void closed(Connection connection, String why) {
        acceptor.unfinished().remove(caller);
        requests.closed(connection, why);
    }

    /** Returns for how long a login is valid; 0 means for ever. */
    private long sessionMs() {
        return acceptor.security().sessionMs(attempt == null ? mechanism : attempt.mechanism());
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(acceptor.shared().clock().nanos());
    }
}
