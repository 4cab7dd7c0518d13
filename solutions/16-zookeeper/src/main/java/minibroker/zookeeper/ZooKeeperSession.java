package minibroker.zookeeper;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import minibroker.runtime.Connection;
import minibroker.runtime.EventLoop;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a session with ZooKeeper. If a connection fails, the session continues at the next server. If the session has expired, a
 * new one begins.
 *
 * <pre>
 *   first request    0 int32, last zxid int64, timeout int32, session int64, password, read only int8
 *   first response   0 int32, timeout int32 (0: expired), session int64, password
 *   request          xid int32, type int32, fields
 *   response         xid int32 (-1: a watch, -2: a ping), zxid int64, error int32, fields
 * </pre>
 *
 * <p><b>Invariant:</b> responses never show an older state than earlier ones did. The zxid numbers all transactions, and a server
 * rejects a client that has seen a higher one than its own. Loop thread only. ZooKeeper: {@code ClientCnxn}.
 */
final class ZooKeeperSession implements FrameHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperSession.class);
    private static final int MAX_RESPONSE_BYTES = 2 << 20;
    private static final int HEADER_BYTES = 16;
    private static final int PASSWORD_BYTES = 16;
    private static final int FIRST_PAUSE_MS = 20;
    private static final int PAUSE_MS = 200;
    private static final int ATTEMPTS_BETWEEN_WARNINGS = 50;
    private static final int WATCH_XID = -1;
    private static final int PING_XID = -2;
    private static final int SYNC = 9;
    private static final int PING = 11;
    private static final int CLOSE = -11;
    private static final int NO_NODE = -101;

    private record Request(Packet packet, Consumer<ByteBuffer> whenAnswered, Runnable whenLost) {}

    private final EventLoop loop;
    private final Transport transport;
    private final ZooKeeperConfig config;
    private final Consumer<String> onChanged;
    private final Runnable onConnected;
    private final ArrayDeque<Request> requests = new ArrayDeque<>();    // not answered yet; all are sent if isConnected
    private Connection connection;                                      // null between two attempts
    private boolean isConnected;
    private boolean isClosed;
    private EventLoop.Timer silence;
    private EventLoop.Timer ping;
    private int server;
    private int failedAttempts;
    private int timeoutMs;                                              // the server may choose another one than we ask for
    private int xid;
    private long id;                                                    // 0 if there is no session
    private byte[] password = new byte[PASSWORD_BYTES];
    private long lastZxid;

    /**
     * @param onChanged   receives the path of a watched node that has changed
     * @param onConnected is called for each new connection, before any response on it
     */
    ZooKeeperSession(EventLoop loop, Transport transport, ZooKeeperConfig config, Consumer<String> onChanged,
            Runnable onConnected) {
        this.loop = loop;
        this.transport = transport;
        this.config = config;
        this.onChanged = onChanged;
        this.onConnected = onConnected;
        this.timeoutMs = config.sessionTimeoutMs();
    }

    long id() {
        return id;
    }

    boolean isConnected() {
        return isConnected;
    }

    /** Returns the header of a request. Responses arrive in order, so the xid only has to differ from the negative ones. */
    Packet request(int type) {
        return new Packet().int32(++xid & Integer.MAX_VALUE).int32(type);
    }

    /** Sends a request as soon as there is a connection. If its node does not exist, the response has no fields. */
    void send(Packet packet, Consumer<ByteBuffer> whenAnswered, Runnable whenLost) {
        requests.add(new Request(packet, whenAnswered, whenLost));
        if (isConnected) {
            connection.send(packet.frame());
        }
    }

    /**
     * Makes the server catch up with ZooKeeper's leader before it answers any later request. If the connection fails first, the
     * next one begins with the same request.
     */
    void sync() {
        send(syncRequest(), synced -> {}, () -> {});
    }

    private Packet syncRequest() {
        return request(SYNC).text("/");
    }

    /** Ends the session. Without a connection, it is left to expire. */
    void close(Runnable then) {
        isClosed = true;
        if (isConnected) {
            send(request(CLOSE), response -> then.run(), then);
        } else {
            then.run();
        }
    }

    void connect() {
        connection = transport.connect(config.servers().get(server), MAX_RESPONSE_BYTES, this);
        connection.send(new Packet().int32(0).int64(lastZxid).int32(timeoutMs).int64(id).data(password).flag(false).frame());
        expectResponse(timeoutMs / config.servers().size());
    }

    private void expectResponse(long withinMs) {
        silence = loop.schedule(withinMs, () -> disconnect("no response within " + withinMs + " ms"));
    }

    /** Handles a copy in an event of its own: there an exception stops the broker, here it would only close the connection. */
    @Override
    public void frame(Connection from, ByteBuffer frame) {
        var response = ByteBuffer.allocate(frame.remaining()).put(frame).flip();
        from.resume();
        loop.submit(() -> {
            if (from == connection) {
                receive(response);
            }
        });
    }

    @Override
    public void closed(Connection from, String why) {
        loop.submit(() -> {
            if (from == connection) {
                disconnect(why);
            }
        });
    }

    private void receive(ByteBuffer response) {
        silence.cancel();
        if (isConnected) {
            handle(response);
        } else if (response.remaining() > HEADER_BYTES + Integer.BYTES && response.getInt(HEADER_BYTES) == PASSWORD_BYTES) {
            begin(response.position(Integer.BYTES));
        } else {
            disconnect("its response is not that of a ZooKeeper server");
        }
        if (isConnected) {
            expectResponse(timeoutMs * 2L / 3);                         // a third is left to find another server
        }
    }

    private void begin(ByteBuffer response) {
        var grantedMs = response.getInt();
        id = response.getLong();
        password = Packet.readData(response);
        failedAttempts = 0;
        if (grantedMs <= 0) {
            LOG.warn("the session with ZooKeeper has expired, because it has not heard from this broker for {} ms. "
                    + "This broker opens a new session, and registers again", timeoutMs);
            disconnect("the session has expired");
            return;
        }
        LOG.info("connected to ZooKeeper at {}: session 0x{}, timeout {} ms", serverName(), Long.toHexString(id), grantedMs);
        timeoutMs = grantedMs;
        isConnected = true;
        requests.addFirst(new Request(syncRequest(), synced -> {}, () -> {}));      // this server may lag behind
        requests.forEach(request -> connection.send(request.packet().frame()));
        pingLater();
        onConnected.run();
    }

    private void pingLater() {
        ping = loop.schedule(timeoutMs / 3, () -> {
            connection.send(new Packet().int32(PING_XID).int32(PING).frame());
            pingLater();
        });
    }

    private void handle(ByteBuffer response) {
        var answeredXid = response.getInt();
        var zxid = response.getLong();
        var error = response.getInt();
        if (error != 0 && error != NO_NODE) {
            disconnect("it has rejected a request with the error code " + error);
        } else if (answeredXid == WATCH_XID) {
            onChanged.accept(Packet.readText(response.position(HEADER_BYTES + 2 * Integer.BYTES)));     // after type and state
        } else if (answeredXid != PING_XID) {
            lastZxid = Math.max(lastZxid, zxid);
            requests.remove().whenAnswered().accept(response);
        }
    }

    private void disconnect(String why) {
        silence.cancel();
        connection.close(why);
        connection = null;
        if (!isClosed) {
            warn(why);
            server = (server + 1) % config.servers().size();
            loop.schedule(failedAttempts <= config.servers().size() ? FIRST_PAUSE_MS : PAUSE_MS, this::connect);
        }
        if (isConnected) {
            isConnected = false;
            ping.cancel();
            var lost = List.copyOf(requests);
            requests.clear();
            lost.forEach(request -> request.whenLost().run());
        }
    }

    private void warn(String why) {
        if (isConnected) {
            LOG.warn("lost the connection to ZooKeeper at {}: {}", serverName(), why);
        } else if (failedAttempts++ % ATTEMPTS_BETWEEN_WARNINGS == config.servers().size()) {
            LOG.warn("no ZooKeeper server of {} accepts a session ({}: {}). A majority of them must run, with the data that they "
                    + "had. Until then, no topic or leader can change, and no broker can start. Trying again",
                    config.connect(), serverName(), why);
        }
    }

    private String serverName() {
        var address = config.servers().get(server);
        return address.getHostString() + ":" + address.getPort();
    }
}
