package minibroker.zookeeper;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Transport;
import minibroker.zookeeper.WriteResult.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads, watches and writes the nodes of ZooKeeper. Each method returns immediately, and calls {@code then} later, on the event
 * loop. Requests are answered in the order of the calls. While there is no connection they wait, if need be for the next session.
 *
 * <p>A <b>watch</b> is called once: when its node has changed, or when there is a new connection, because changes may have been
 * missed. It is called before any response shows the change. A second watch for the same path replaces the first one.
 *
 * <p>ZooKeeper's own client has threads and sockets of its own, which no layer may have. This one uses the broker's
 * {@link Transport}, and has no TLS, SASL or ACLs. Loop thread only. Kafka: {@code kafka.zookeeper.ZooKeeperClient}.
 */
public final class ZooKeeperClient {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperClient.class);
    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int EXISTS = 3;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int GET_CHILDREN = 8;
    private static final int CHECK = 13;
    private static final int MULTI = 14;
    private static final int NO_TYPE = -1;
    private static final int ALL_PERMISSIONS = 31;
    private static final int FAILED_OP_BYTES = 13;              // NO_TYPE int32, last int8, error int32, error int32
    private static final int VERSION_IN_STAT = 32;
    private static final int OWNER_IN_STAT = 44;

    private final ZooKeeperSession session;
    private final String root;
    private final Map<String, Runnable> watches = new TreeMap<>();                  // by path, with the root
    private final Set<String> loggedErrors = new TreeSet<>();

    /** Connects in the next turn of the loop. */
    public ZooKeeperClient(EventLoop loop, Transport transport, ZooKeeperConfig config) {
        this.root = config.root();
        this.session = new ZooKeeperSession(loop, transport, config, this::changed,
                () -> List.copyOf(watches.keySet()).forEach(this::changed));
        loop.submit(session::connect);
    }

    /** Returns the id of the current session. It changes after a session has expired. */
    public long sessionId() {
        return session.id();
    }

    boolean isConnected() {
        return session.isConnected();
    }

    /** Reads a node, which need not exist. If the connection fails, the request is repeated. */
    public void read(String path, Consumer<Node> then) {
        read(path, null, then);
    }

    /** Does the same, and calls {@code watch} once when the node is created, set or deleted after that. */
    public void read(String path, Runnable watch, Consumer<Node> then) {
        query(GET_DATA, root + path, watch, response -> then.accept(response.hasRemaining() ? node(response) : Node.MISSING));
    }

    private static Node node(ByteBuffer response) {
        var data = Packet.readData(response);
        var stat = response.slice();
        return new Node(data, stat.getInt(VERSION_IN_STAT), stat.getLong(OWNER_IN_STAT));
    }

    /** Reads the version that a node has now. Other reads can show an older one, because the server may lag behind. */
    void latestVersion(String path, IntConsumer then) {
        session.sync();
        query(EXISTS, root + path, null, stat ->
                then.accept(stat.hasRemaining() ? stat.slice().getInt(VERSION_IN_STAT) : Node.MISSING.version()));
    }

    /** Reads the sorted names of a node's children, and calls {@code watch} once when one is created or deleted after that. */
    public void children(String path, Runnable watch, Consumer<List<String>> then) {
        query(GET_CHILDREN, root + path, watch, response -> then.accept(Stream.generate(() -> Packet.readText(response))
                .limit(response.hasRemaining() ? response.getInt() : 0).sorted().toList()));
    }

    private void query(int type, String path, Runnable watch, Consumer<ByteBuffer> then) {
        if (watch != null) {                                    // only this request can watch a node that does not exist
            session.send(session.request(EXISTS).text(path).flag(true), response -> watches.put(path, watch), () -> {});
        }
        session.send(session.request(type).text(path).flag(watch != null), then, () -> query(type, path, watch, then));
    }

    private void changed(String path) {
        var watch = watches.remove(path);
        if (watch != null) {
            watch.run();
        }
    }

    /** Carries out all operations or none, as one transaction. If the connection fails, it is not repeated. */
    public void write(List<Op> ops, Consumer<WriteResult> then) {
        write(root, List.copyOf(ops), then);
    }

    private void write(String below, List<Op> ops, Consumer<WriteResult> then) {
        var request = session.request(MULTI);
        ops.forEach(op -> add(request, op, below + op.path()));
        session.send(header(request, NO_TYPE), response -> then.accept(logged(result(ops, response.slice()))),
                () -> then.accept(new WriteResult(Outcome.CONNECTION_LOST, "")));
    }

    /** Tries each operation alone, and ignores the results. */
    void tryEach(List<Op> ops) {
        ops.forEach(op -> write(List.of(op), result -> {}));
    }

    /** Creates the path at the end of {@code zookeeper.connect}, as far as it does not exist. */
    public void createRoot() {
        for (int end = 1; end <= root.length(); end++) {
            if (end == root.length() || root.charAt(end) == '/') {
                write("", List.of(Op.create(root.substring(0, end), "")), result -> {});
            }
        }
    }

    private static Packet add(Packet request, Op op, String path) {
        return switch (op.kind()) {
            case CREATE, CREATE_EPHEMERAL -> header(request, CREATE).text(path).data(op.data())
                    .int32(1).int32(ALL_PERMISSIONS).text("world").text("anyone").int32(op.kind() == Op.Kind.CREATE ? 0 : 1);
            case SET -> header(request, SET_DATA).text(path).data(op.data()).int32(op.version());
            case DELETE -> header(request, DELETE).text(path).int32(op.version());
            case CHECK -> header(request, CHECK).text(path).int32(op.version());
        };
    }

    /** Each operation begins with its type, and one more header without a type ends the list. */
    private static Packet header(Packet request, int type) {
        return request.int32(type).flag(type == NO_TYPE).int32(-1);
    }

    /** In a rejected transaction, no result has a type, and those before the failed operation have the error 0. */
    private static WriteResult result(List<Op> ops, ByteBuffer results) {
        for (int i = 0; i < ops.size() && results.getInt(0) == NO_TYPE; i++) {
            var error = results.getInt((i + 1) * FAILED_OP_BYTES - Integer.BYTES);
            if (error != 0) {
                return new WriteResult(Outcome.REJECTED, ops.get(i).path(), error);
            }
        }
        return new WriteResult(Outcome.DONE, "");
    }

    /** Logs each kind of refusal once. Callers try again and again, and only an administrator can remove the cause. */
    private WriteResult logged(WriteResult result) {
        if (result.isRefusal() && loggedErrors.add(result.error())) {
            LOG.warn("ZooKeeper refuses to change {}: {}. Check its ACLs and quotas", result.failedPath(), result.error());
        }
        return result;
    }

    /** Ends the session, so that its ephemeral nodes are deleted immediately. */
    public void close(Runnable then) {
        watches.clear();
        session.close(then);
    }
}
