package minibroker.zookeeper;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.zookeeper.SteppedClient;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Fence the old controller")
class ControllerFenceCheck {
    private static final int EPOCH = 3;
    private static final List<Op> DECISION = List.of(Op.set("/readings", "new", 0), Op.set("/alarms", "new", 0));

    @AutoClose
    private final Sessions sessions = new Sessions();
    private final SteppedClient shell = sessions.shell();
    private final SteppedClient controller = sessions.open();
    private final ControllerFence fence = new ControllerFence(controller.zooKeeper());
    private final List<Errors> answers = new ArrayList<>();

    @BeforeEach
    void fill() {
        sessions.raiseEpochTo(EPOCH);
        shell.write(Op.create("/readings", "old"), Op.create("/alarms", "old"));
    }

    private List<Errors> write(int epoch, List<Op> ops) {
        answers.clear();
        fence.write(epoch, ops, answers::add);
        controller.settle();
        return answers;
    }

    private String nodes() {
        return shell.read("/readings").text() + ", " + shell.read("/alarms").text();
    }

    @Test
    @DisplayName("the current controller can write, and so can a broker without an epoch")
    @Must("current")
    void current() {
        expect("the answers", write(EPOCH, DECISION)).toBe(List.of(Errors.NONE), "The epoch is 3, and so is the node's version.");
        expect("the two nodes", nodes()).toBe("new, new", "All operations must be in the transaction.");
        expect("the version of /controller_epoch", shell.read(Nodes.CONTROLLER_EPOCH).version()).toBe(EPOCH,
            "Only an election may set this node. Otherwise the controller fences itself.");
        expect("the answers with NO_EPOCH", write(Nodes.NO_EPOCH, List.of(Op.delete("/alarms")))).toBe(List.of(Errors.NONE),
            "Other brokers must be able to register in any epoch.");
    }

    @Test
    @DisplayName("the controller of an older epoch changes nothing")
    @Must("fenced")
    void old() {
        write(EPOCH - 1, DECISION);
        expect("the two nodes", nodes()).toBe("old, old", "A later controller was elected. Let ZooKeeper check the epoch.");
    }

    @Test
    @DisplayName("a controller that is paused during your method writes nothing after the next election")
    @Must("fenced")
    void paused() {
        fence.write(EPOCH, DECISION, answers::add);
        nodes();                                                // time for ZooKeeper to handle what was sent
        sessions.raiseEpochTo(EPOCH + 1);
        var atElection = nodes();
        controller.settle();
        expect("the two nodes", nodes()).toBe(atElection,
            "The epoch was right when you read it, but not when you wrote. The check must be in the same transaction.");
    }

    @Test
    @DisplayName("the answer tells an old epoch from a node that has changed")
    @Must("reason")
    void reason() {
        shell.write(Op.set("/alarms", "other", 0));
        expect("the answers if a node has changed", write(EPOCH, DECISION)).toBe(List.of(Errors.INVALID_UPDATE_VERSION),
            "This broker is still the controller, and only has to decide again. Which path has failed?");
        expect("the answers if the epoch is old, too", write(EPOCH - 1, DECISION)).toBe(List.of(Errors.NOT_CONTROLLER),
            "ZooKeeper names only the first operation that fails. Where in the list is your check?");
    }

    @Test
    @DisplayName("after a lost response, the answer is that nobody knows")
    @Must("reason")
    void lost() {
        controller.loseNextResult();
        expect("the answers", write(EPOCH, DECISION)).toBe(List.of(Errors.REQUEST_TIMED_OUT),
            "A lost connection is neither a success nor a rejection. This time, ZooKeeper had written both nodes.");
    }
}
