package brokerfromscratch.testkit.outside;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.testkit.Patience;
import brokerfromscratch.testkit.TemporaryFolders;
import brokerfromscratch.testkit.check.CheckFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The nodes of one check, with the ids 1, 2 and 3. Each wait fails as soon as one of them has done something wrong. */
public final class Brokers {
    private static final int SECONDS_ALONE = 8;
    private static final int SECONDS_IN_A_CLUSTER = 20;
    /** Apache Kafka, or a command that compiles first, needs longer for everything after a start. */
    private static final int FACTOR_FOR_COMMANDS = 4;
    private static final int OUTPUT_LINES = 9;

    private final Path folder;
    private final Map<Integer, Program> programs = new TreeMap<>();
    private final Map<Integer, Link> links = new TreeMap<>();
    private final Map<Integer, Integer> advertisedPorts = new TreeMap<>();
    private final Transcript transcript = new Transcript(new Referee(advertisedPorts));
    private final List<Runnable> closers = new ArrayList<>();
    private final Thread cleanUp = new Thread(() -> programs.values().forEach(Program::kill), "ending");

    Brokers(int count) {
        try {
            folder = Files.createTempDirectory("own-broker");
            var ports = BrokerCluster.freePorts(3 * count);
            var settings = new NodeSettings(ports.subList(0, 2 * count));
            for (int node = 1; node <= count; node++) {
                add(node, settings, ports.get(2 * count + node - 1), count == 1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(cleanUp);
    }

    private void add(int node, NodeSettings settings, int advertisedPort, boolean isAlone) throws IOException {
        var file = settings.write(node, advertisedPort, Files.createDirectories(data(node)),
            folder.resolve(node + ".properties"));
        var program = new Program(file, settings.clientPort(node));
        programs.put(node, program);
        advertisedPorts.put(node, advertisedPort);
        links.put(node, new Link(advertisedPort, settings.clientPort(node), () -> {
            var process = program.process();
            return new Wiretap(node, transcript, () -> isAlone && process != null && process == program.process());
        }));
    }

    // ---- what happens to the nodes ----

    public void startAll() {
        start(programs.keySet().stream().filter(node -> programs.get(node).process() == null).toList());
    }

    /** Starts these nodes together, and returns when they listen. */
    public void start(List<Integer> nodes) {
        nodes.forEach(this::launch);
        for (var node : nodes) {
            if (!Patience.atMost(patience(), watching(programs.get(node)::isListening))) {
                throw new AssertionError("Your program runs, but does not listen at the address in its setting listeners.");
            }
        }
    }

    /** Starts a node without waiting for it, because some brokers listen only when they have found a majority. */
    public void launch(int node) {
        transcript.note("broker " + node + " starts");
        programs.get(node).launch();
    }

    /** Kills a node with SIGKILL, so that it cannot save anything. */
    public void kill(int node) {
        watch();
        transcript.note("broker " + node + " is killed");
        programs.get(node).kill();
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
        transcript.note("broker " + node + " is paused");
    }

    public void resume(int node) {
        transcript.note("broker " + node + " continues");
        programs.get(node).resume();
    }

    /** Puts a sentence into the transcript. */
    public void note(String whatHappens) {
        transcript.note(whatHappens);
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
        return folder.resolve("data-" + node);
    }

    public Duration cpuTime(int node) {
        return programs.get(node).cpuTime();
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
        if (!Patience.atMost(patience(), watching(condition))) {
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

    private Duration patience() {
        var factor = System.getProperty(Program.COMMAND) == null ? 1 : FACTOR_FOR_COMMANDS;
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
        programs.values().forEach(Program::watch);
        transcript.watch();
    }

    // ---- for the clients ----

    String bootstrapServers() {
        return advertisedPorts.values().stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    int port(int node) {
        return advertisedPorts.get(node);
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
            programs.values().forEach(Program::kill);
            links.values().forEach(Link::close);
            Runtime.getRuntime().removeShutdownHook(cleanUp);
            TemporaryFolders.delete(folder);
        }
        if (explain) {
            print("The last requests (>) and responses (<), with the id of the broker:", requests);
            programs.forEach((node, program) -> print("The end of the output of broker " + node + ":",
                program.lastLines(programs.size() == 1 ? OUTPUT_LINES : OUTPUT_LINES / 2)));
        }
    }

    private static void print(String heading, List<String> lines) {
        if (lines.stream().anyMatch(line -> !line.endsWith(" starts"))) {
            System.out.println(heading);
            lines.forEach(line -> System.out.println("  " + line.replace("\t", "    ").replaceAll("\\p{Cntrl}", "?")));
        }
    }
}
