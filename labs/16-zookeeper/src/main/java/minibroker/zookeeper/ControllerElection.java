package minibroker.zookeeper;

import static minibroker.runtime.TodoError.todo;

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
    /** @param onElected is called once for each election that this broker wins, when {@link #epoch} returns the new epoch */
    public ControllerElection(ZooKeeperClient zooKeeper, int brokerId, Runnable onElected) {
        throw todo("Lab 16, step 1: keep these values in fields of your own");
    }

    /** Takes part in all elections from now on. The broker calls this once; {@code /controller_epoch} exists by then. */
    public void start() {
        throw todo("Lab 16, step 1: is there a controller? And how do you find out when that changes?");
    }

    /** Returns the epoch in which this broker is the controller, as far as it knows; otherwise {@link Nodes#NO_EPOCH}. */
    public int epoch() {
        throw todo("Lab 16, step 1: what did you read last?");
    }
}
