package brokerfromscratch.testkit.outside;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.check.CheckFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The nodes of one check, with the ids 1, 2 and 3. Each wait fails as soon as one of them has done something wrong. */
public final class Brokers {
    private static final int SECONDS_ALONE = 8;
    private static final int SECONDS_IN_A_CLUSTER = 20;
    /** Apache Kafka, or a command that compiles first, needs longer for everything after a start. */
    private static final int FACTOR_FOR_COMMANDS = 4;
    private static final Duration TIME_TO_END = Duration.ofMillis(500);
    private static final Duration TIME_TO_REPORT = Duration.ofMillis(300);
    private static final int OUTPUT_LINES = 9;
    private static final int MOST_LEADERS_REPLACED = 2;

    /** A learner's program needs none of these settings. They let the same checks pass on mini-broker and on Apache Kafka. */
    private static final Map<String, String> SETTINGS = Map.of("auto.create.topics.enable", "false",
        "offsets.topic.num.partitions", "1", "group.initial.rebalance.delay.ms", "0", "group.min.session.timeout.ms", "1000");
    private static final Map<String, String> ALONE = Map.of("offsets.topic.replication.factor", "1");
    private static final Map<String, String> IN_A_CLUSTER = Map.of("replica.lag.time.max.ms", "4000",
        "broker.session.timeout.ms", "3000", "broker.heartbeat.interval.ms", "500");

    private final BrokerCluster cluster;
    private final Network network;                  // null if the nodes reach each other directly
    private final Map<Integer, JudgedNode> programs = new TreeMap<>();
    private final Map<Integer, Integer> advertisedPorts = new TreeMap<>();
    private final Transcript transcript = new Transcript(new ResponseValidator(advertisedPorts));
    private final Elections elections = new Elections();
    private final List<Runnable> closers = new ArrayList<>();
    private final Thread cleanUp = new Thread(() -> programs.values().forEach(JudgedNode::kill), "ending");
    private Stalls stalls;                          // null unless they are measured
    private volatile AdvertisedVersions advertisedVersions;             // null until the first nodes listen

    Brokers(int count) {
        this(count, null, plan -> plan);
    }

    /** Makes three nodes whose files stay in this folder. {@code network} is null if they reach each other directly. */
    Brokers(Path folder, Network network) {
        this(BrokerCluster.THREE, network, plan -> (network == null ? plan : plan.withOwnVoters(network::port)).in(folder));
    }

    private Brokers(int count, Network network, UnaryOperator<ClusterPlan> more) {
        this.network = network;
        var plan = more.apply(
            new ClusterPlan(count, (id, folder, settings) -> new JudgedNode(folder, settings, this::becomesTrue)));
        try {
            cluster = plan.with(SETTINGS).with(count == 1 ? ALONE : IN_A_CLUSTER).link(Listener.CLIENTS, this::wiretap).build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (var node : cluster.brokerIds()) {
            programs.put(node, (JudgedNode) cluster.node(node));
            advertisedPorts.put(node, cluster.links(Listener.CLIENTS).get(node - 1).port());
        }
        Runtime.getRuntime().addShutdownHook(cleanUp);
    }

    private Link.Tap wiretap(int node) {
        var program = programs.get(node);
        var process = program.process();
        var tap = new Wiretap(node, transcript, () -> programs.size() == 1 && process != null && process == program.process());
        return network == null ? tap : network.tap(tap::caller, node, tap);
    }

    // ---- what happens to the nodes ----

    public void startAll() {
        start(programs.keySet().stream().filter(node -> programs.get(node).process() == null).toList());
    }

    /** Starts these nodes together, and returns when they listen. */
    public void start(List<Integer> nodes) {
        nodes.forEach(this::launch);
        nodes.forEach(cluster::awaitReady);
        advertisedVersions();                                 // now, because later the nodes may be unable to answer
    }

    /** Starts a node without waiting for it, because some brokers listen only when they have found a majority. */
    public void launch(int node) {
        note("broker " + node + " starts");
        cluster.launch(node);
        if (network != null) {
            var address = cluster.addresses(Listener.QUORUM).split(",")[node - 1];
            network.open(node, Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        }
    }

    /** Returns when a node listens that was launched. */
    public void awaitListening(int node) {
        cluster.awaitReady(node);
    }

    /** Kills a node with SIGKILL, so that it cannot save anything. */
    public void kill(int node) {
        watch();
        note("broker " + node + " is killed");
        programs.get(node).kill();
        elections.takenAway(node, hasMajority());
        if (network != null) {
            network.close(node);
        }
    }

    public void killAll() {
        awake().forEach(this::kill);
    }

    public void restartAll() {
        killAll();
        startAll();
    }

    /** Stops all threads of a node, and leaves its connections open. The check is skipped where that is not possible. */
    public void pause(int node) {
        programs.get(node).pause();
        elections.takenAway(node, hasMajority());
        note("broker " + node + " is paused");
    }

    public void resume(int node) {
        note("broker " + node + " continues");
        programs.get(node).resume();
    }

    /** Puts a sentence into the transcript, and into the file with the output of each node. */
    public void note(String whatHappens) {
        transcript.note(whatHappens);
        programs.values().forEach(program -> program.output().note(whatHappens));
    }

    /** Returns the nodes that run, and are not paused. */
    public List<Integer> awake() {
        return programs.keySet().stream().filter(node -> programs.get(node).isAwake()).toList();
    }

    public List<Integer> othersThan(int node) {
        return programs.keySet().stream().filter(other -> other != node).toList();
    }

    /** Returns the node's {@code log.dirs}. */
    public Path data(int node) {
        return cluster.dataOf(node);
    }

    /** Returns the CPU time that a node has used. The check is skipped where that cannot be read. */
    public Duration cpuTime(int node) {
        return programs.get(node).cpuTime();
    }

    /** Returns a sentence about an open stub that a node has reached. It explains a failure better than any request. */
    Optional<String> openStub() {
        return programs.values().stream().flatMap(program -> program.output().openStub().stream()).findFirst();
    }

    List<String> lastWords(int node) {
        return programs.get(node).lastWords(OUTPUT_LINES / 2);
    }

    // ---- elections that the check didn't cause ----

    void followElections() {
        programs.forEach((node, program) -> atTheEnd(new QuorumPoller(node, program, elections).start()));
    }

    /** Returns true if such an election may explain a failure. A program that ends, hangs or keeps electing has no excuse. */
    boolean wasDisturbed() {
        var hasChanged = Patience.atMost(TIME_TO_REPORT, elections::hadUnplannedChange);
        if (!hasChanged || isProgramAtFault()) {
            return false;
        }
        if (!hasMajority()) {
            // The last node is right to keep holding elections now, so only the earlier ones tell.
            return elections.leadersReplaced() <= MOST_LEADERS_REPLACED;
        }
        return Patience.atMost(Elections.STEADY.multipliedBy(2), () -> elections.haveEnded(awake()));
    }

    private boolean isProgramAtFault() {
        return openStub().isPresent() || programs.values().stream().anyMatch(JudgedNode::hasEnded);
    }

    /** Kills the nodes before it measures, so that their own load doesn't count. */
    boolean isComputerBusy() {
        if (stalledMs() >= Stalls.HARMFUL_MS) {
            return true;
        }
        programs.values().forEach(JudgedNode::kill);
        return Examination.isBusy();
    }

    private boolean hasMajority() {
        return awake().size() > programs.size() / 2;
    }

    // ---- delays of the check's own clients ----

    void measureStalls() {
        stalls = new Stalls(Brokers::nowMs);
        atTheEnd(stalls.start());
    }

    long stalledMs() {
        return stalls == null ? 0 : stalls.totalMs();
    }

    /** Returns true if such a delay may explain a failure. */
    boolean wasClientLate() {
        return (stalledMs() >= Stalls.HARMFUL_MS || transcript.memberDelays().wasAnyLate()) && !isProgramAtFault();
    }

    /** Declares that a group member misses its timeout on purpose, so that its next request excuses no failure. */
    public void letExpire(String memberId) {
        transcript.memberDelays().forget(memberId);
    }

    /** Runs requests between which a delay would let a wrong broker pass. If this process stalls, the check begins again. */
    public <T> T withoutDelay(Supplier<T> requests) {
        var beforeMs = stalledMs();
        var result = requests.get();
        if (stalledMs() - beforeMs >= Stalls.HARMFUL_MS) {
            throw new AssertionError("The check's own process stood still between two requests.");
        }
        return result;
    }

    static long nowMs() {
        return Duration.ofNanos(System.nanoTime()).toMillis();
    }

    // ---- waiting ----

    /**
     * Waits until a condition holds.
     *
     * @param what  is waited for
     * @param found describes how things are instead
     * @param why   what a broker must do for it
     */
    public void await(String what, String expected, BooleanSupplier condition, Supplier<Object> found, String why) {
        if (!becomesTrue(condition)) {
            throw new CheckFailure(what + ", after " + patience().toSeconds() + " s", expected, "" + found.get(), why);
        }
    }

    /** Waits for something that need not happen, or must not. Returns true if it has happened within this time. */
    public boolean happensWithin(Duration time, BooleanSupplier condition) {
        return Patience.byTheClock(time, watching(condition));
    }

    /** Gives the nodes time to do something wrong. */
    public void observeFor(Duration time) {
        happensWithin(time, () -> false);
    }

    private boolean becomesTrue(BooleanSupplier condition) {
        return Patience.atMost(patience(), watching(condition));
    }

    private Duration patience() {
        var factor = System.getProperty(JudgedNode.COMMAND) == null ? 1 : FACTOR_FOR_COMMANDS;
        return Duration.ofSeconds(factor * (programs.size() == 1 ? SECONDS_ALONE : SECONDS_IN_A_CLUSTER));
    }

    private BooleanSupplier watching(BooleanSupplier condition) {
        return () -> {
            var holds = condition.getAsBoolean();
            watch();
            return holds;
        };
    }

    /** Fails if a program has ended or has sent a wrong response. */
    void watch() {
        programs.values().forEach(JudgedNode::watch);
        try {
            transcript.watch();
        } catch (AssertionError wrong) {
            // A program that crashes can close its connections before it has ended, and its end explains more.
            Patience.atMost(TIME_TO_END, () -> programs.values().stream().anyMatch(JudgedNode::hasEnded));
            programs.values().forEach(JudgedNode::watch);
            throw openStub().map(AssertionError::new).orElse(wrong);
        }
    }

    // ---- for the clients ----

    String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    int port(int node) {
        return advertisedPorts.get(node);
    }

    AdvertisedVersions advertisedVersions() {
        if (advertisedVersions == null) {
            advertisedVersions = AdvertisedVersions.of(this);
        }
        return advertisedVersions;
    }

    Transcript transcript() {
        return transcript;
    }

    /** Runs this after the check. */
    public void atTheEnd(Runnable closer) {
        closers.add(closer);
    }

    void end(boolean explain) {
        var requests = transcript.inWords();
        try {
            closers.forEach(Runnable::run);
        } finally {
            cluster.close();
            if (network != null) {
                network.close();
            }
            Runtime.getRuntime().removeShutdownHook(cleanUp);
        }
        if (explain) {
            print("The last requests (>) and responses (<), with the id of the broker:", requests);
            programs.forEach((node, program) -> print("The end of the output of broker " + node + ":",
                program.lastWords(programs.size() == 1 ? OUTPUT_LINES : OUTPUT_LINES / 2)));
        }
    }

    private static void print(String heading, List<String> lines) {
        if (lines.stream().anyMatch(line -> !line.endsWith(" starts"))) {
            System.out.println(heading);
            lines.forEach(line -> System.out.println("  " + line.replace("\t", "    ").replaceAll("\\p{Cntrl}", "?")));
        }
    }
}
