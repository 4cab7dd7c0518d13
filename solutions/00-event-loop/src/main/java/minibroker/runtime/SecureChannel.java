package minibroker.runtime;

import java.io.IOException;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;

/** The channel of a connection with TLS: first a {@link TlsHandshake}, then its {@link TlsChannel}. */
record SecureChannel(TlsHandshake handshake) implements ConnectionChannel {
    static Opener with(TlsKeys keys, SocketTransport transport) {
        return (socket, server, whenReady) -> new SecureChannel(new TlsHandshake(socket, keys, server, transport, whenReady));
    }

    @Override
    public ReadableByteChannel input() {
        return handshake.channel();
    }

    @Override
    public GatheringByteChannel output() {
        return handshake.channel();
    }

    @Override
    public boolean hasHandshake() {
        return true;
    }

    @Override
    public int advanceHandshake() throws IOException {
        return handshake.advance();
    }

    @Override
    public long nanosSinceHandshakeStep() {
        return handshake.nanosSinceStep();
    }

    @Override
    public Optional<String> certificateName() {
        return handshake.certificateName();
    }

    @Override
    public boolean hasUnread() throws IOException {
        return handshake.channel().hasUnread();
    }

    @Override
    public boolean hasUnsent() {
        return handshake.channel().hasUnsent();
    }

    @Override
    public void flush() throws IOException {
        handshake.channel().flush();
    }
}
