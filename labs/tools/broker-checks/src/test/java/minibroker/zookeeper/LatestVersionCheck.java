package minibroker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import minibroker.runtime.Connection;
import minibroker.runtime.FrameHandler;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A client of a ZooKeeper server that lags behind its leader")
class LatestVersionCheck {
    private static final int PORT = 2181;
    private static final int SESSION_TIMEOUT_MS = 18_000;

    private final Simulation simulation = new Simulation(1);
    private final LaggingServer server = new LaggingServer();
    private ZooKeeperClient client;

    @Test
    @DisplayName("learns the version that the leader has")
    void syncsFirst() {
        var broker = connect();
        var versions = new ArrayList<Integer>();

        server.leadersVersion = 8;
        broker.loop().submit(() -> client.latestVersion("/metadata", versions::add));
        simulation.runFor(100);

        assertThat(versions).containsExactly(8);
    }

    private SimNode connect() {
        var keeper = simulation.addNode("zookeeper");
        keeper.boot(node -> {
            try {
                node.env().transport().listen(node.address(PORT), 1 << 20, connection -> server);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        var broker = simulation.addNode("broker");
        var config = new ZooKeeperConfig("zookeeper:" + PORT, List.of(keeper.address(PORT)), "", SESSION_TIMEOUT_MS);
        broker.boot(node -> client = new ZooKeeperClient(node.loop(), node.env().transport(), config));
        simulation.runFor(1_000);
        assertThat(client.isConnected()).isTrue();
        return broker;
    }

    /** Has one node, and catches up with its leader only when a client sends {@code sync}. A real server can't be held back. */
    private static final class LaggingServer implements FrameHandler {
        private static final int SYNC = 9;

        int leadersVersion = 7;
        private int ownVersion = 7;
        private boolean hasSession;

        @Override
        public void frame(Connection connection, ByteBuffer request) {
            connection.send((hasSession ? answer(request.getInt(), request.getInt()) : beginSession()).frame());
            connection.resume();
        }

        private Packet beginSession() {
            hasSession = true;
            return new Packet().int32(0).int32(SESSION_TIMEOUT_MS).int64(1).data(new byte[16]);
        }

        private Packet answer(int xid, int type) {
            var header = new Packet().int32(xid).int64(0).int32(0);
            if (type == SYNC) {
                ownVersion = leadersVersion;
                return header.text("/");
            }
            return header.int64(0).int64(0).int64(0).int64(0).int32(ownVersion);        // the beginning of the node's stat
        }
    }
}
