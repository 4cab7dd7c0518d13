package minibroker.runtime;

import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;

/** A client has begun a TLS handshake at a listener without TLS. */
final class UnexpectedTls extends StreamCorruptedException {
    private static final long serialVersionUID = 1;

    UnexpectedTls() {
        super("the peer uses TLS, but this listener does not; it needs security.protocol=PLAINTEXT or SASL_PLAINTEXT");
    }

    /**
     * Returns five bytes that make the client name the cause: the header of a TLS record with data, which cannot begin a
     * handshake. Java and Go report that the server does not speak TLS; without them, they would see only a closed connection.
     * OpenSSL waits for the rest of the record, so librdkafka reports a closed connection, as it does with Kafka.
     */
    static OutgoingFrame answer() {
        var header = ByteBuffer.wrap(new byte[] {23, 3, 3, 0, 64});
        return socket -> {
            socket.write(header);
            return !header.hasRemaining();
        };
    }
}
