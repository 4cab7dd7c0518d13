package minibroker.zookeeper;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.zookeeper.SteppedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Elect the controller")
class ControllerElectionCheck {
    private static final int MOST_ROUND_TRIPS = 4;

    @AutoClose
    private final Sessions sessions = new Sessions();
    private final SteppedClient shell = sessions.shell();
    private final List<Integer> won = new ArrayList<>();            // epoch() at each call of onElected

    private final class Candidate {
        final SteppedClient client = sessions.open();
        final ControllerElection election;

        Candidate(int id) {
            election = new ControllerElection(client.zooKeeper(), id, () -> won.add(epoch()));
            election.start();
        }

        Candidate settled() {
            client.settle();
            return this;
        }

        int epoch() {
            return election.epoch();
        }
    }

    @Test
    @DisplayName("the first broker creates /controller, and the second one leaves it alone")
    @Must("first")
    void first() {
        var first = new Candidate(101).settled();
        new Candidate(7).settled();
        var node = shell.read(Nodes.CONTROLLER);
        expect("the broker in /controller", Nodes.brokerIdIn(node)).toBe(101,
            "Broker 101 was first. Does it create the node, with Nodes.controllerText? If another operation of the same "
                + "transaction fails, there is no node either.");
        expect("/controller belongs to its session", node.owner() == first.client.zooKeeper().sessionId()).toBe(true,
            "The node must be ephemeral. Otherwise it stays when the controller dies.");
    }

    @Test
    @DisplayName("three brokers try at the same time, and the epoch grows by 1")
    @Must("epoch")
    void race() {
        sessions.raiseEpochTo(6);
        SteppedClient.race(Stream.of(0, 7, 101).map(id -> new Candidate(id).client).toList());
        var epoch = shell.read(Nodes.CONTROLLER_EPOCH);
        expect("the version of /controller_epoch", epoch.version()).toBe(7,
            "It was 6. The winner sets this node once, and the losers must not change it.");
        expect("the text of /controller_epoch", epoch.text()).toBe("7",
            "The text is the new epoch: the version() that you have read, plus 1. Nodes.epochIn works only for /controller.");
        expect("the epoch in /controller", Nodes.epochIn(shell.read(Nodes.CONTROLLER))).toBe(7, "The winner has the new epoch.");
    }

    @Test
    @DisplayName("wherever a broker stops, both nodes have changed or none")
    @Must("epoch")
    void together() {
        var candidate = new Candidate(7);
        for (int i = 0; i < MOST_ROUND_TRIPS; i++) {
            candidate.client.step();
            var changed = List.of(hasController(), shell.read(Nodes.CONTROLLER_EPOCH).version() > 0, hasController());
            expect("only one of the two nodes has changed", !changed.equals(changed.stream().sorted().toList())).toBe(false,
                "A broker can be killed between two writes. Put both operations into one transaction.");
        }
    }

    private boolean hasController() {
        return shell.read(Nodes.CONTROLLER).exists();
    }

    @Test
    @DisplayName("a slow broker does not use the epoch of a controller that has come and gone meanwhile")
    @Must("epoch")
    void slow() {
        for (int roundTrips = 0; roundTrips < MOST_ROUND_TRIPS; roundTrips++) {
            var slow = new Candidate(7);
            IntStream.range(0, roundTrips).forEach(i -> slow.client.step());
            new Candidate(101).settled().client.expire();
            slow.settled();
            if (hasController()) {
                expect("the epoch in /controller", Nodes.epochIn(shell.read(Nodes.CONTROLLER)))
                    .toBe(shell.read(Nodes.CONTROLLER_EPOCH).version(), "Another broker won between your read and your write. "
                        + "Set /controller_epoch only if it still has the version that you have read.");
            }
            slow.client.expire();
        }
    }

    @Test
    @DisplayName("each time the controller's session expires, another broker takes over")
    @Must("again")
    void again() {
        var candidates = Stream.of(1, 2, 3, 4).map(id -> new Candidate(id).settled()).toList();
        for (int gone = 1; gone < candidates.size(); gone++) {
            candidates.get(gone - 1).client.expire();
            candidates.subList(gone, candidates.size()).forEach(Candidate::settled);
            expect("the controller after broker " + gone, Nodes.brokerIdIn(shell.read(Nodes.CONTROLLER))).toBe(gone + 1,
                "A watch is called only once. Does each read of /controller set the next one?");
        }
    }

    @Test
    @DisplayName("a controller whose node is deleted can win again, in a new epoch")
    @Must("again")
    void deleted() {
        var alone = new Candidate(7).settled();
        shell.write(Op.delete(Nodes.CONTROLLER));
        alone.settled();
        expect("/controller", shell.read(Nodes.CONTROLLER).text()).toBe(Nodes.controllerText(7, 2),
            "The winner needs a watch, too.");
    }

    @Test
    @DisplayName("only the winner has an epoch, and it gives it up when it finds another controller")
    @Must("knows")
    void resigns() {
        var old = new Candidate(7);
        expect("epoch() before any response", old.epoch()).toBe(Nodes.NO_EPOCH, "NO_EPOCH is not 0.");
        expect("epoch() of the winner", old.settled().epoch()).toBe(1, "Its session owns /controller.");
        var next = new Candidate(101).settled();
        expect("epoch() of the loser", next.epoch()).toBe(Nodes.NO_EPOCH, "Another session owns /controller.");
        old.client.expire();
        next.settled();
        expect("epoch() of the old controller after its pause", old.settled().epoch()).toBe(Nodes.NO_EPOCH,
            "Its session has expired, and another broker has won. Do you forget the epoch when the node is not yours?");
        next.client.expire();
        old.settled().client.expire();
        old.settled();
        expect("epoch() at each call of onElected", won).toBe(List.of(1, 2, 3, 4), "Broker 7 won the last two elections in new "
            + "sessions, which have new ids. Call onElected once for each win, after you have stored the epoch.");
    }

    @Test
    @DisplayName("a controller gives up its epoch as soon as it finds that its node is missing")
    @Review
    void missing() {
        var alone = new Candidate(7).settled();
        shell.write(Op.delete(Nodes.CONTROLLER));
        var epochs = new ArrayList<Integer>();
        for (int i = 0; i < MOST_ROUND_TRIPS; i++) {
            alone.client.step();
            epochs.add(alone.epoch());
        }
        expect("epoch() after each round trip since /controller was deleted", epochs).toSatisfy(epochs.contains(Nodes.NO_EPOCH),
            "NO_EPOCH (-1) before the next win", "A missing node is not yours either. Forget the epoch before you try again.");
    }

    @Test
    @DisplayName("a restarted broker does not use the node of its earlier process")
    @Must("knows")
    void restarted() {
        new Candidate(7).settled();
        expect("epoch() of the new process", new Candidate(7).settled().epoch()).toBe(Nodes.NO_EPOCH,
            "The node has the id of this broker, but it belongs to the session of a killed process. Compare the sessions.");
    }

    @Test
    @DisplayName("a broker finds out that it has won, although the response was lost")
    @Must("knows")
    void lostResponse() {
        var winner = new Candidate(7);
        winner.client.loseNextResult();
        expect("epoch()", winner.settled().epoch()).toBe(1, "The result was CONNECTION_LOST, but ZooKeeper had created the node. "
            + "Now nobody else can win, and nobody works as the controller. Who owns the node when you read it again?");
        winner.client.loseNextResult();
        winner.client.write(Op.create("/other", ""));
        winner.settled();
        expect("epoch() at each call of onElected", won).toBe(List.of(1),
            "The watch is also called for a new connection. Finding your own node again is not another election.");
    }
}
