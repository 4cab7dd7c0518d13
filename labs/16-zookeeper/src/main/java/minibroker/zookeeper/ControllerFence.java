package minibroker.zookeeper;

import static minibroker.runtime.TodoError.todo;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Writes the decisions of a controller, unless another one has been elected since. The controller cannot test that itself,
 * because it may be paused between its test and its write.
 *
 * <p>Loop thread only. Kafka: {@code KafkaZkClient.wrapRequestWithControllerEpochCheck}.
 */
public final class ControllerFence {
    private final ZooKeeperClient zooKeeper;

    public ControllerFence(ZooKeeperClient zooKeeper) {
        this.zooKeeper = zooKeeper;
    }

    /**
     * Carries out all operations if {@code epoch} is still the latest one, and otherwise none.
     *
     * @param epoch the epoch in which the decision was made. A broker that is not the controller writes, too, for example its own
     *     registration. It passes {@link Nodes#NO_EPOCH}, which equals {@link Op#ANY_VERSION}
     * @param ops   cannot be modified
     * @param then  is called once: with NONE if it is done, with NOT_CONTROLLER if there is a later epoch, with
     *     INVALID_UPDATE_VERSION if only one of {@code ops} has failed, and with REQUEST_TIMED_OUT if the result is not known
     */
    public void write(int epoch, List<Op> ops, Consumer<Errors> then) {
        throw todo("Lab 16, step 3: who can compare the epochs at the moment of the write?");
    }
}
