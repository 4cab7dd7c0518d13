package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.groups.Coordinator.Description;
import brokerfromscratch.playground.groups.Event.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import minibroker.Broker;
import minibroker.BrokerConfig;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;

/**
 * One complete broker, its topic, and the consumers. Time passes in seconds, so the same moves come at the same times, whatever
 * the settings are.
 */
final class Group {
    private static final int PORT = 9092;
    private static final int LONGEST_START_SECONDS = 30;
    /** By this time in a second, all responses have arrived, and each timeout has ended. */
    private static final int SETTLED_MS = 700;

    private final Simulation simulation;
    private final GroupSetup setup;
    private final SimNode brokerNode;
    private final SimNode clientsNode;
    private final Topic topic;
    private final Coordinator coordinator;
    private final Journal journal = new Journal();
    private final List<PollLoop> processes = new ArrayList<>();                // also those that have ended
    private final SortedMap<Integer, PollLoop> consumers = new TreeMap<>();    // the last process of each
    private final Set<Integer> slow = new TreeSet<>();
    private Description description = new Description(false, List.of());
    private SortedMap<Integer, Integer> committed = new TreeMap<>();

    /** Starts the broker, and then the consumers, one after the other. */
    Group(long seed, GroupSetup setup, int running) {
        this.simulation = new Simulation(seed);
        this.setup = setup;
        brokerNode = simulation.addNode("broker");
        clientsNode = simulation.addNode("clients");
        clientsNode.boot(node -> { });
        startBroker();
        topic = new Topic(connect(), setup.partitions());
        coordinator = new Coordinator(connect(), setup.isClassic());
        await(coordinator::find, () -> simulation.runFor(1_000), "the coordinator did not start");
        for (int id = 1; id <= running; id++) {
            start(id);
            await(this::isAtRest, this::tick, "the group did not become stable");
        }
    }

    /** Returns the broker's settings, without its address and folder. */
    static Map<String, String> brokerSettings() {
        return Map.of("node.id", "1", "offsets.topic.num.partitions", "1", "group.initial.rebalance.delay.ms", "0",
            "group.consumer.heartbeat.interval.ms", "1000",
            "group.consumer.session.timeout.ms", Integer.toString(GroupSetup.SESSION_SECONDS * 1_000 + Membership.MARGIN_MS));
    }

    private void startBroker() {
        var settings = new TreeMap<>(brokerSettings());
        settings.put("listeners", "PLAINTEXT://10.0.0.1:" + PORT);
        settings.put("log.dirs", "on-a-simulated-disk");
        var ready = new ArrayList<Broker>();
        brokerNode.boot(node -> {
            try {
                Broker.start(node.env(), node.loop(), BrokerConfig.of(settings), ready::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        await(() -> !ready.isEmpty(), () -> simulation.runFor(1_000), "the broker did not start");
    }

    private static void await(BooleanSupplier isDone, Runnable oneSecond, String failure) {
        for (int seconds = 0; !isDone.getAsBoolean(); seconds++) {
            if (seconds == LONGEST_START_SECONDS) {
                throw new IllegalStateException(failure + " within " + LONGEST_START_SECONDS + " virtual seconds");
            }
            oneSecond.run();
        }
    }

    private Client connect() {
        return new Client(simulation, clientsNode, brokerNode.address(PORT));
    }

    // ---- moves ----

    void make(Move move) {
        var target = move.target();
        switch (move.action()) {
            case SEND, BURST -> journal.add(Kind.SENT, 0, IntStream.range(0, move.records())
                .mapToObj(each -> topic.send(target, partitionOf(target), clientsNode.env().clock().wallMs())).toList());
            case ADD_PARTITION -> {
                topic.addPartition();
                journal.add(Kind.ADDED_PARTITION, 0);
            }
            case START -> start(target);
            case STOP -> {
                consumers.get(target).stop();
                askCoordinator();
                committed = coordinator.committed();
            }
            case CRASH -> consumers.get(target).crash();
            case SLOW -> {
                slow.add(target);
                journal.add(Kind.SLOWED, target);
            }
            case FAST -> {
                slow.remove(target);
                journal.add(Kind.SPED_UP, target);
            }
        }
    }

    private void start(int id) {
        var membership = setup.isClassic() ? new ClassicMembership(connect(), setup, id)
            : new ConsumerMembership(connect(), setup, id, processes.size());
        consumers.put(id, new PollLoop(id, membership, topic, coordinator, journal));
        processes.add(consumers.get(id));
        journal.add(Kind.STARTED, id);
    }

    private int partitionOf(int key) {
        return Reading.partitionOf(key, setup.hasFixedPartitioner() ? setup.partitions() : topic.partitions());
    }

    // ---- time ----

    void tick() {
        simulation.runFor(1_000 - simulation.nowMs() % 1_000);
        journal.tick();
        running().forEach(PollLoop::heartbeat);
        running().forEach(each -> each.work(slow.contains(each.id()) ? GroupSetup.SLOW_SECONDS : 1));
        simulation.runFor(Math.max(0, SETTLED_MS - simulation.nowMs() % 1_000));
        askCoordinator();
        running().forEach(PollLoop::finishPoll);
        var isStable = !description.isRebalancing() && running().stream().noneMatch(PollLoop::needsAnotherRound);
        if (isStable && journal.events().endInRebalance()) {
            journal.add(Kind.REBALANCE_ENDED, 0);
        }
        committed = coordinator.committed();
    }

    private void askCoordinator() {
        var members = processes.stream().filter(this::isListed).toList();
        var wasRebalancing = description.isRebalancing();
        description = coordinator.describe();
        members.stream().filter(each -> !isListed(each) && !hasLeftOrIsReplaced(each))
            .forEach(each -> journal.add(Kind.REMOVED, each.id(), each.isSilent() ? each.silentSeconds() : 0));
        if (description.isRebalancing() && !wasRebalancing) {
            journal.add(journal.events().endInRebalance() ? Kind.NEXT_ROUND : Kind.REBALANCE_BEGAN, 0);
        }
    }

    private boolean hasLeftOrIsReplaced(PollLoop process) {
        var justNow = journal.events().by(process.id()).where(event -> event.second() == journal.second());
        return setup.isStatic() ? !justNow.of(Kind.JOINED).isEmpty()
            : consumers.get(process.id()) == process && !justNow.of(Kind.STOPPED, Kind.TIMED_OUT).isEmpty();
    }

    private boolean isListed(PollLoop process) {
        return description.members().contains(process.memberId());
    }

    private List<PollLoop> running() {
        return consumers.values().stream().filter(PollLoop::isUp).toList();
    }

    /** Returns true if nothing will happen until the next move. */
    boolean isAtRest() {
        return !description.isRebalancing() && description.members().size() == running().size()
            && running().stream().allMatch(PollLoop::isAtRest);
    }

    GroupScene look(GroupRules rules) {
        var silent = new TreeMap<Integer, Integer>();
        processes.stream().filter(each -> each.isSilent() && isListed(each))
            .forEach(each -> silent.put(each.id(), each.silentSeconds()));
        return new GroupScene(setup, rules, topic.partitions(),
            IntStream.range(0, Reading.KEYS.size()).mapToObj(this::partitionOf).toList(), topic.records(), committed,
            consumers.values().stream().map(each -> each.look(slow.contains(each.id()))).toList(), silent,
            description.isRebalancing(), isAtRest(), journal.events());
    }

    int second() {
        return journal.second();
    }

    String hash() {
        return simulation.traceHash();
    }
}
