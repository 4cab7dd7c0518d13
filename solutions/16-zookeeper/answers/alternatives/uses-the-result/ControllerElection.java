package minibroker.zookeeper;

import java.util.List;

/** Counts with the text of the node, uses the result of its write, and remembers the last win. */
public final class ControllerElection {
    private final ZooKeeperClient zooKeeper;
    private final int brokerId;
    private final Runnable onElected;
    private boolean isController;
    private int lastWin;

    public ControllerElection(ZooKeeperClient zooKeeper, int brokerId, Runnable onElected) {
        this.zooKeeper = zooKeeper;
        this.brokerId = brokerId;
        this.onElected = onElected;
    }

    public void start() {
        zooKeeper.read(Nodes.CONTROLLER, this::start, node -> {
            isController = false;
            if (!node.exists()) {
                zooKeeper.read(Nodes.CONTROLLER_EPOCH, this::tryToWin);
            } else if (node.owner() == zooKeeper.sessionId()) {
                won(Nodes.epochIn(node));
            }
        });
    }

    private void tryToWin(Node counter) {
        var next = Integer.parseInt(counter.text()) + 1;
        zooKeeper.write(List.of(Op.set(Nodes.CONTROLLER_EPOCH, "" + next, counter.version()),
                Op.createEphemeral(Nodes.CONTROLLER, Nodes.controllerText(brokerId, next))), result -> {
                    if (result.outcome() == WriteResult.Outcome.DONE) {
                        won(next);
                    } else {
                        start();
                    }
                });
    }

    private void won(int epoch) {
        isController = true;
        if (epoch > lastWin) {
            lastWin = epoch;
            onElected.run();
        }
    }

    public int epoch() {
        return isController ? lastWin : Nodes.NO_EPOCH;
    }
}
