package minibroker.zookeeper;

import brokerfromscratch.testkit.zookeeper.SteppedClient;
import brokerfromscratch.testkit.zookeeper.TemporaryZooKeeper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The clients of one check, on a real ZooKeeper that has the nodes of a new cluster. */
final class Sessions implements AutoCloseable {
    private final String place = TemporaryZooKeeper.newPlace();
    private final List<SteppedClient> all = new ArrayList<>();
    private final SteppedClient shell = open();

    Sessions() {
        shell.write(BrokerRegistration.SHARED_NODES.toArray(Op[]::new));
    }

    SteppedClient open() {
        var client = new SteppedClient(place);
        all.add(client);
        return client;
    }

    /** Returns the client with which the check itself reads and writes. */
    SteppedClient shell() {
        return shell;
    }

    /** Raises the epoch, as other brokers would with their elections. */
    void raiseEpochTo(int epoch) {
        shell.write(IntStream.range(shell.read(Nodes.CONTROLLER_EPOCH).version(), epoch)
            .mapToObj(last -> Op.set(Nodes.CONTROLLER_EPOCH, String.valueOf(last + 1), last)).toArray(Op[]::new));
    }

    @Override
    public void close() {
        all.forEach(SteppedClient::close);
    }
}
