package minibroker.zookeeper;

import java.util.List;

/**
 * Takes part in the election of the controller, for one broker. The controller is the broker whose session has created the
 * ephemeral node {@code /controller}. Whenever that node is missing, all brokers try to create it, and only one succeeds.
 *
 * <p><b>Invariant:</b> {@code /controller_epoch} grows by 1 exactly when {@code /controller} is created, so no two controllers
 * have the same epoch.
 *
 * <p>Loop thread only. Kafka: {@code KafkaController.elect} and
 * {@code KafkaZkClient.registerControllerAndIncrementControllerEpoch}.
 */
public final class ControllerElection {
    // lesson-member::step1[]
    private final ZooKeeperClient zooKeeper;
    private final int brokerId;
    private final Runnable onElected;
    private int epoch = Nodes.NO_EPOCH;

    // end::step1
    /** @param onElected is called once for each election that this broker wins, when {@link #epoch} returns the new epoch */
    public ControllerElection(ZooKeeperClient zooKeeper, int brokerId, Runnable onElected) {
        // lesson::step1[todo="keep these values in fields of your own"]
        this.zooKeeper = zooKeeper;
        this.brokerId = brokerId;
        this.onElected = onElected;
        // end::step1
    }

    /** Takes part in all elections from now on. The broker calls this once; {@code /controller_epoch} exists by then. */
    public void start() {
        // lesson::step1[todo="is there a controller? And how do you find out when that changes?"]
        look();
        // end::step1
    }

    /** Returns the epoch in which this broker is the controller, as far as it knows; otherwise {@link Nodes#NO_EPOCH}. */
    public int epoch() {
        // lesson::step1[todo="what did you read last?"]
        return epoch;
        // end::step1
    }
    // lesson-member::step1[]

    // tag::election[]
    // tag::look[]
    private void look() {
        zooKeeper.read(Nodes.CONTROLLER, this::look, controller -> {
            var before = epoch;
            var isOurs = controller.owner() == zooKeeper.sessionId();
            epoch = isOurs ? Nodes.epochIn(controller) : Nodes.NO_EPOCH;
            if (!controller.exists()) {
                zooKeeper.read(Nodes.CONTROLLER_EPOCH, last -> claim(last.version()));
            } else if (isOurs && epoch != before) {
                onElected.run();
            }
        });
    }
    // end::look[]

    private void claim(int last) {
        var create = Op.createEphemeral(Nodes.CONTROLLER, Nodes.controllerText(brokerId, last + 1));
        var count = Op.set(Nodes.CONTROLLER_EPOCH, String.valueOf(last + 1), last);
        zooKeeper.write(List.of(create, count), result -> {});      // in each case, the watch is called
    }
    // end::election[]
    // end::step1
}
