package minibroker.runtime;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * A TLS handshake between two engines in memory. A key store can be read even if no handshake can succeed with it, and this finds
 * that out before the broker reports that it is ready. Kafka: {@code SslFactory.SslEngineValidator}.
 */
final class TlsTrial {
    private static final int BUFFER_BYTES = 128 << 10;
    private static final int MOST_STEPS = 1_000;

    private TlsTrial() {}

    /** Throws the exception of the side that fails first. */
    static void run(SSLEngine client, SSLEngine server) throws SSLException {
        var toServer = ByteBuffer.allocate(BUFFER_BYTES);
        var toClient = ByteBuffer.allocate(BUFFER_BYTES);
        var unused = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        for (int i = 0; i < MOST_STEPS; i++) {
            var isClientDone = step(client, toClient, toServer, unused);
            if (step(server, toServer, toClient, unused) && isClientDone) {
                return;
            }
        }
        throw new SSLException("the handshake does not end");
    }

    /** Returns true if the engine has finished its handshake. */
    private static boolean step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer unused) throws SSLException {
        var status = engine.getHandshakeStatus();
        if (status == HandshakeStatus.NEED_TASK) {
            engine.getDelegatedTask().run();
        } else if (status == HandshakeStatus.NEED_WRAP) {
            engine.wrap(ByteBuffer.allocate(0), out);
        } else if (status != HandshakeStatus.NOT_HANDSHAKING) {
            engine.unwrap(in.flip(), unused.clear());
            in.compact();
        }
        return status == HandshakeStatus.NOT_HANDSHAKING;
    }

    /** Returns a client for {@link #run} alone. It accepts each certificate, but the server must prove that it has its key. */
    static SSLEngine trustingClient() throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new AnyAuthority()}, null);
        var engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        engine.setEnabledCipherSuites(engine.getSupportedCipherSuites());
        return engine;
    }

    private static final class AnyAuthority implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
