package brokerfromscratch.testkit.zookeeper;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import minibroker.zookeeper.BrokerRegistration;
import minibroker.zookeeper.ControllerElection;
import minibroker.zookeeper.ControllerFence;
import minibroker.zookeeper.Nodes;
import minibroker.zookeeper.Op;
import minibroker.zookeeper.WriteResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * Three brokers that do only the controller's work, on a real ZooKeeper. The node {@code /leader} stands for the leader of a
 * partition. Each method prints what happens.
 */
public final class ControllersByHand implements AutoCloseable {
    private static final String LEADER = "/leader";

    private record Decision(int epoch, int leader) {}

    private final String place = TemporaryZooKeeper.newPlace();
    private final SteppedClient observer = new SteppedClient(place);
    private final Map<Integer, SteppedClient> clients = new TreeMap<>();
    private final Map<Integer, ControllerElection> elections = new TreeMap<>();
    private final Map<Integer, Decision> decisions = new TreeMap<>();
    private final Set<Integer> paused = new TreeSet<>();
    private final boolean isFenced;

    /** @param isFenced whether decisions are written with {@link ControllerFence} */
    public ControllersByHand(boolean isFenced) {
        this.isFenced = isFenced;
        observer.write(Op.create(LEADER, "1"));
        List.of(1, 2, 3).forEach(this::start);
    }

    private void start(int id) {
        var client = new SteppedClient(place);
        clients.put(id, client);
        new BrokerRegistration(client.zooKeeper(), id).keep();
        client.settle();
        elections.put(id, new ControllerElection(client.zooKeeper(), id,
                () -> say(id, "is the controller in epoch " + elections.get(id).epoch())));
        elections.get(id).start();
        client.settle();
    }

    /** A controller chooses a leader, but does not write it yet. */
    public void decide(int id, int leader) {
        var epoch = elections.get(id).epoch();
        if (paused.contains(id) || epoch == Nodes.NO_EPOCH) {
            say(id, paused.contains(id) ? "is paused" : "is not the controller, so it decides nothing");
        } else {
            decisions.put(id, new Decision(epoch, leader));
            say(id, "decides in epoch " + epoch + ": the leader is " + leader);
        }
    }

    /** A broker writes its decision. If it is paused, that is the first thing that it does when it continues. */
    public void write(int id) {
        var decision = decisions.remove(id);
        if (decision == null) {
            say(id, "has decided nothing");
        } else {
            send(id, decision);
            wake(id);
        }
    }

    private void send(int id, Decision decision) {
        var zooKeeper = clients.get(id).zooKeeper();
        var ops = List.of(Op.set(LEADER, String.valueOf(decision.leader()), Op.ANY_VERSION));
        Consumer<Errors> then = error -> {
            if (error == Errors.REQUEST_TIMED_OUT) {
                say(id, "has lost its connection, and tries again");
                send(id, decision);
            } else {
                say(id, error == Errors.NONE ? "has written: the leader is " + decision.leader() : "cannot write: " + error);
            }
        };
        if (isFenced) {
            new ControllerFence(zooKeeper).write(decision.epoch(), ops, then);
        } else {
            zooKeeper.write(ops,
                    result -> then.accept(result.outcome() == WriteResult.Outcome.DONE ? Errors.NONE : Errors.REQUEST_TIMED_OUT));
        }
    }

    /** A broker stands still for longer than its session lasts. */
    public void pause(int id) {
        if (paused.add(id)) {
            say(id, "is paused, and its session expires");
            clients.get(id).expire();
            settle();
        }
    }

    public void wake(int id) {
        if (paused.remove(id)) {
            say(id, "continues");
        }
        settle();
    }

    /** Prints the nodes. */
    public void show() {
        List<String> ids = observer.resultOf(then -> observer.zooKeeper().children(Nodes.BROKER_IDS, () -> {}, then));
        System.out.printf("  %-18s %s%n", Nodes.BROKER_IDS, ids);
        for (var path : List.of(Nodes.CONTROLLER, Nodes.CONTROLLER_EPOCH, LEADER)) {
            var node = observer.read(path);
            System.out.printf("  %-18s %s%n", path, node.exists() ? node.text() : "does not exist");
        }
    }

    /** One broker after the other, so that the lowest id wins an election. */
    private void settle() {
        clients.keySet().stream().filter(id -> !paused.contains(id)).forEach(id -> clients.get(id).settle());
    }

    private static void say(int id, String what) {
        System.out.println("broker " + id + " " + what);
    }

    @Override
    public void close() {
        clients.values().forEach(SteppedClient::close);
        observer.close();
    }
}
