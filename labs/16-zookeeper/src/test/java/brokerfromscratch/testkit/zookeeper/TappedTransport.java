package brokerfromscratch.testkit.zookeeper;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import minibroker.runtime.Connection;
import minibroker.runtime.ForwardingTransport;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.Transport;

/** The network between a client and ZooKeeper. It reports each response, and can lose one or end the session. */
final class TappedTransport extends ForwardingTransport {
    private static final ByteBuffer END_OF_TRANSACTION = ByteBuffer.wrap(new byte[] {-1, -1, -1, -1, 1, -1, -1, -1, -1});
    private static final int SESSION_BYTES = 33;                // timeout, id, password and a flag, as in the first request
    private static final int CLOSE = -11;

    private final Runnable onResponse;
    private final byte[] session = new byte[SESSION_BYTES];
    private InetSocketAddress server;
    private boolean losesNextResult;

    TappedTransport(Transport network, Runnable onResponse) {
        super(network);
        this.onResponse = onResponse;
    }

    void loseNextResult() {
        losesNextResult = true;
    }

    /** Takes over the session and closes it. For its client, that is the same as an expiry, but nobody has to wait. */
    void endSession() throws IOException {
        try (var socket = new Socket(server.getHostString(), server.getPort())) {
            exchange(socket, ByteBuffer.allocate(Integer.BYTES + Long.BYTES + SESSION_BYTES).putInt(0).putLong(0).put(session));
            exchange(socket, ByteBuffer.allocate(2 * Integer.BYTES).putInt(1).putInt(CLOSE));
        }
    }

    private static void exchange(Socket socket, ByteBuffer request) throws IOException {
        var bytes = request.array();
        socket.getOutputStream().write(ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes).array());
        var in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt());
    }

    @Override
    public Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler client) {
        server = address;
        return super.connect(address, maxFrameBytes, new FrameHandler() {
            private boolean hasSession;

            @Override
            public void frame(Connection connection, ByteBuffer frame) {
                onResponse.run();
                if (!hasSession) {
                    hasSession = true;
                    frame.get(frame.position() + Integer.BYTES, session);
                }
                var tail = END_OF_TRANSACTION.limit();
                if (losesNextResult && frame.slice(frame.limit() - tail, tail).equals(END_OF_TRANSACTION)) {
                    losesNextResult = false;
                    connection.close("a check loses this response");
                } else {
                    client.frame(connection, frame);
                }
            }

            @Override
            public void closed(Connection connection, String why) {
                client.closed(connection, why);
            }
        });
    }
}
