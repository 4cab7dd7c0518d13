package minibroker.runtime;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The beginning of a TLS connection, in which both sides check certificates and agree on keys. Its computations take several
 * milliseconds, so they run on a thread of their own, and the loop does not use the engine meanwhile.
 *
 * <p>The handshake has no time limit here, because the handler of the connection has one. Loop thread only.
 */
final class TlsHandshake {
    /** An alert about a certificate, or one that the peer has sent with the wrong keys, as some do when they give up. */
    private static final Pattern REJECTION = Pattern.compile("alert.*(certificate|_ca|decrypt)|AEAD|Tag mismatch");

    private final SocketChannel socket;
    private final TlsKeys keys;
    private final SSLEngine engine;
    private final TlsChannel channel;
    private final SocketTransport transport;
    private final Runnable whenComputed;
    private boolean computing;
    private boolean hasComputed;           // so the peer speaks TLS, and is not just looking whether the port is open
    private long computedNanos;
    private boolean failed;

    /**
     * @param server       the address whose name the peer's certificate must have; null if the peer has opened the connection
     * @param whenComputed must call {@link #advance}
     */
    TlsHandshake(SocketChannel socket, TlsKeys keys, InetSocketAddress server, SocketTransport transport, Runnable whenComputed)
            throws SSLException {
        this.socket = socket;
        this.keys = keys;
        this.engine = server == null ? keys.newServerEngine() : keys.newClientEngine(server);
        this.channel = new TlsChannel(socket, engine, transport);
        this.transport = transport;
        this.whenComputed = whenComputed;
        engine.beginHandshake();
    }

    TlsChannel channel() {
        return channel;
    }

    /** Returns the subject of the peer's certificate, if it has shown one. Only after the handshake. */
    Optional<String> certificateName() {
        return certificateName(engine);
    }

    static Optional<String> certificateName(SSLEngine engine) {
        try {
            return Optional.of(engine.getSession().getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** See {@link Connection#nanosSinceHandshakeStep}. */
    long nanosSinceStep() {
        if (computing) {
            return 0;
        }
        return hasComputed ? transport.nowNanos() - computedNanos : Long.MAX_VALUE;
    }

    /** See {@link ConnectionChannel#advanceHandshake}. */
    int advance() throws IOException {
        if (failed) {
            return awaitEnd();
        }
        try {
            return exchange();
        } catch (IOException e) {
            if (e instanceof SSLException || hasComputed) {
                return fail(e);
            }
            throw e;
        }
    }

    private int exchange() throws IOException {
        while (!computing && channel.flush()) {
            var status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                compute(engine.getDelegatedTask());
            } else if (status == HandshakeStatus.NEED_WRAP) {
                channel.writeHandshake();
            } else if (engine.isInboundDone() || engine.isOutboundDone()) {
                channel.writeHandshake();                      // throws the reason, if the engine has one
                throw new EOFException("the peer closed the connection");
            } else if (status == HandshakeStatus.NOT_HANDSHAKING) {
                return ConnectionChannel.DONE;
            } else if (!channel.readHandshake()) {
                return SelectionKey.OP_READ;
            }
        }
        return computing ? 0 : SelectionKey.OP_WRITE;
    }

    private void compute(Runnable task) {
        computing = true;
        hasComputed = true;
        transport.computeForTls(() -> {
            if (socket.isOpen()) {
                task.run();
            }
        }, () -> {
            computing = false;
            computedNanos = transport.nowNanos();
            whenComputed.run();
        });
    }

    /** Logs the cause, and tells the peer with an alert. */
    private int fail(IOException failure) throws IOException {
        failed = true;
        var why = "the TLS handshake failed: " + explain(failure);
        transport.refusals().add(socket.socket().getInetAddress().getHostAddress(), why, transport.nowNanos());
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            channel.writeHandshake();
        }
        if (engine.getUseClientMode()) {
            throw new IOException(why);
        }
        socket.shutdownOutput();
        return awaitEnd();
    }

    /** Lets the client close first. If we closed with unread bytes, it would see a broken connection instead of the alert. */
    private int awaitEnd() throws IOException {
        if (socket.read(transport.tlsBuffers().received().clear()) < 0) {
            throw new EOFException("the TLS handshake failed");
        }
        return SelectionKey.OP_READ;
    }

    /** A peer that rejects our certificate says little about the reason, or nothing. So the line describes the certificate. */
    private String explain(IOException failure) {
        var message = String.valueOf(failure.getMessage());
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return "the peer's certificate is not accepted: " + TlsKeys.causes(cause);
            }
        }
        if (message.contains("Empty client certificate chain")) {
            return "ssl.client.auth is required, but the client has no certificate from an authority in the trust store";
        }
        if (failure instanceof SSLException && !REJECTION.matcher(message).find()) {
            return message;
        }
        var guess = failure instanceof SSLException ? "the peer seems to" : "the peer has left, after a timeout or to";
        return "%s reject our certificate, which %s (%s)".formatted(guess, keys.describe(), message);
    }
}
