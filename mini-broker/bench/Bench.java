import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of the benchmark. Each one starts its contestants, lets them take turns until its time is up, and prints a table. */
public final class Bench {
    static final Path HOME = Path.of(System.getProperty("bench.home"));
    static final Path WORK = Path.of(System.getProperty("bench.work"));
    private static final Map<String, Scenario> SCENARIOS = new TreeMap<>(Stream.of(PartitionScenarios.ALL, GroupScenarios.ALL)
            .flatMap(List::stream).collect(Collectors.toMap(scenario -> "size-" + scenario.name(), scenario -> scenario)));
    private static final String USAGE =
            "usage: bench.sh [--jar JAR] [--before JAR] [--port FIRST] [--only kafka|ours] [PART[=SECONDS]]...\n"
            + "parts: one codecs other start tls three failover kills partitions queue idle-10 idle-3000 kills-3000,\n"
            + "sizes, or some of them: " + String.join(" ", SCENARIOS.keySet()) + ",\n"
            + "and with --before: change-one change-three";
    private static final Map<String, Integer> SECONDS = Map.ofEntries(Map.entry("one", 180), Map.entry("start", 20),
            Map.entry("tls", 45), Map.entry("three", 60), Map.entry("failover", 55), Map.entry("kills", 30),
            Map.entry("partitions", 90), Map.entry("queue", 120), Map.entry("idle-10", 120), Map.entry("idle-3000", 240),
            Map.entry("kills-3000", 90), Map.entry("change-one", 110), Map.entry("change-three", 180),
            Map.entry("codecs", 180), Map.entry("other", 90));
    private static final Map<String, String> OPTIONS = new HashMap<>(Map.of("--port", "21000", "--before", "", "--only", "",
            "--jar", HOME.resolveSibling("target/mini-broker.jar").toString()));
    private static final int MIB = 1 << 20;
    private static int nextPorts;

    private final long endNanos;
    private final List<AutoCloseable> running = new ArrayList<>();
    private final Rounds rounds = new Rounds();

    private Bench(int seconds) {
        endNanos = System.nanoTime() + seconds * 1_000_000_000L;
    }

    public static void main(String[] args) throws Exception {
        var parts = parse(args);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach(child -> {
            child.destroyForcibly();
            child.onExit().join();
        })));
        System.out.printf("%s, %d cores, JDK %s%n", Proc.field(Path.of("/proc/cpuinfo"), "model name"),
                Runtime.getRuntime().availableProcessors(), System.getProperty("java.version"));
        var failed = false;
        for (var part : parts) {
            var words = part.split("=");
            var seconds = words.length > 1 ? Integer.parseInt(words[1]) : SECONDS.getOrDefault(words[0], 0);
            failed |= !new Bench(seconds).run(words[0]);
        }
        System.exit(failed ? 1 : 0);
    }

    private static List<String> parse(String[] args) {
        var parts = new ArrayList<String>();
        for (int i = 0; i < args.length; i++) {
            if (OPTIONS.containsKey(args[i]) && i + 1 < args.length) {
                OPTIONS.put(args[i], args[++i]);
            } else if (args[i].equals("sizes")) {
                parts.addAll(SCENARIOS.keySet());
            } else if (SCENARIOS.containsKey(args[i])) {
                parts.add(args[i]);
            } else {
                require(SECONDS.containsKey(args[i].replaceFirst("=\\d{1,6}$", "")), "cannot understand " + args[i]);
                parts.add(args[i]);
            }
        }
        if (parts.isEmpty()) {
            parts.addAll(OPTIONS.get("--before").isEmpty() ? List.of("one", "start", "tls", "three", "failover")
                    : List.of("change-one", "change-three"));
        }
        require(OPTIONS.get("--port").matches("[1-5]?\\d{4}"), "--port needs a number from 1000 to 59999");
        require(OPTIONS.get("--only").matches("|kafka|ours"), "--only needs kafka or ours");
        require(OPTIONS.get("--only").isEmpty() || SCENARIOS.keySet().containsAll(parts), "--only works only with sizes");
        require(Files.isRegularFile(Path.of(OPTIONS.get("--jar"))), "there is no file " + OPTIONS.get("--jar"));
        require(parts.stream().noneMatch(part -> part.startsWith("change"))
                || Files.isRegularFile(Path.of(OPTIONS.get("--before"))), "--before must name a jar");
        return parts;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            System.err.println(problem + "\n" + USAGE);
            System.exit(2);
        }
    }

    /** Returns false if the part has failed. It still prints the rounds that were complete. */
    private boolean run(String part) throws Exception {
        System.out.printf("%n## %s%n%n", part);
        try {
            switch (part) {
                case "one" -> oneBroker();
                case "codecs" -> codecs();
                case "other" -> otherSizes();
                case "start" -> start();
                case "tls" -> tls();
                case "three" -> threeBrokers();
                case "failover" -> failover();
                case "kills" -> kills();
                case "partitions" -> partitions();
                case "queue" -> queue();
                case "idle-10" -> idle(10);
                case "idle-3000" -> idle(3000);
                case "kills-3000" -> killsBeside(3000);
                case "change-one" -> change(1);
                case "change-three" -> change(3);
                default -> atSize(SCENARIOS.get(part));
            }
            return true;
        } catch (Exception e) {
            System.out.printf("FAILED: %s%n%n", e);
            e.printStackTrace();
            return false;
        } finally {
            rounds.print();
            stopAll();
        }
    }

    // ---- next to Apache Kafka ----

    private void oneBroker() throws Exception {
        var both = warm(kafkaAndOurs(1, false), 30_000);
        var limit = newLimit();
        addWrite("1 KiB records, one partition, batches of 16 KiB", both, limit, new Writes(32, 1024, 1, 16_384, "none"));
        addWrite("1 KiB records, six partitions, batches of 64 KiB", both, limit, new Writes(32, 1024, 6, 65_536, "none"));
        addWrite("100-byte records, six partitions, batches of 16 KiB", both, limit, new Writes(16, 100, 6, 16_384, "none"));
        addWrite("1 KiB records, compressed with lz4", both, limit, new Writes(32, 1024, 6, 65_536, "lz4"));
        rounds.add("CPU s/GiB, reading 1 KiB records", both, load -> load.read(128 * MIB), () -> limit.read(128 * MIB));
        rounds.add("ms from sending to receiving a record, 99th percentile", both, load -> load.latency(300));
        rounds.add("CPU ms for a transaction of 100 records", both, load -> load.transactions(20));
        playWarm(both);
    }

    private void codecs() throws Exception {
        var both = warm(kafkaAndOurs(1, false), 30_000);
        var limit = newLimit();
        for (var codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            addWrite(codec + ", batches of 2 KiB", both, limit, new Writes(2, 100, 6, 2048, codec));
            addWrite(codec + ", batches of 64 KiB", both, limit, new Writes(8, 1024, 6, 65_536, codec));
        }
        playWarm(both);
    }

    /** Sizes that nobody profiles, to see whether a gain is general. */
    private void otherSizes() throws Exception {
        var both = warm(kafkaAndOurs(1, false), 30_000);
        var limit = newLimit();
        for (var writes : List.of(new Writes(8, 40, 3, 30_000, "none"), new Writes(32, 7000, 4, 200_000, "none"),
                new Writes(8, 350, 2, 10_000, "lz4"), new Writes(16, 3000, 5, 120_000, "zstd"))) {
            addWrite("%d-byte records, batches of %d bytes, codec %s".formatted(writes.valueBytes(), writes.batchBytes(),
                    writes.codec()), both, limit, writes);
        }
        playWarm(both);
    }

    private record Writes(int mib, int valueBytes, int partitions, int batchBytes, String codec) {}

    private void addWrite(String label, List<Load> both, Limit limit, Writes each) {
        rounds.add("CPU s/GiB, " + label, both,
                load -> load.write(each.mib() * MIB, each.valueBytes(), each.partitions(), each.batchBytes(), each.codec()),
                () -> limit.write(each.mib() * MIB, each.valueBytes(), each.batchBytes(), each.codec()));
    }

    private Limit newLimit() throws Exception {
        var limit = new Limit(WORK, ports());
        running.add(limit);
        rounds.afterEach(limit::deleteWritten);
        return limit;
    }

    private void tls() throws Exception {
        var both = warm(kafkaAndOurs(1, true), 0);
        rounds.add("CPU s/GiB written", both, load -> load.write(16 * MIB, 1024, 6, 65_536, "none"));
        rounds.add("CPU s/GiB read", both, load -> load.read(32 * MIB));
        rounds.add("CPU ms for a login, PLAIN", both, load -> load.logins(4, "PLAIN"));
        rounds.add("CPU ms for a login, SCRAM-SHA-256", both, load -> load.logins(4, "SCRAM-SHA-256"));
        playWarm(both);
    }

    private void threeBrokers() throws Exception {
        var both = warm(kafkaAndOurs(3, false), 0);
        rounds.add("CPU s/GiB of all three, 1 KiB records, six partitions, batches of 64 KiB", both,
                load -> load.write(16 * MIB, 1024, 6, 65_536, "none"));
        rounds.add("ms from sending to receiving a record, 99th percentile", both, load -> load.latency(100));
        playWarm(both);
    }

    private void queue() throws Exception {
        var both = warm(kafkaAndOurs(1, false), 10_000);
        rounds.add("records per second, eight workers on one partition", both, load -> load.queueRate(100_000));
        rounds.add("CPU s for a million records", both, load -> load.queueCpu(100_000));
        playWarm(both);
    }

    private void start() throws Exception {
        rounds.add("s from the start of the process to the first acknowledged record", kafkaAndOurs(1, false), Load::firstStart);
        rounds.warmUp(1, 0);                                       // for the client, and the page cache
        rounds.play(3, endNanos);
    }

    private void failover() throws Exception {
        rounds.add("s without an acknowledgement when the leader is killed", kafkaAndOurs(3, false),
                load -> load.failover(true));
        rounds.play(2, endNanos);
    }

    /** Without Apache Kafka, whose rounds take too long for a median of ten. */
    private void kills() throws Exception {
        var ours = List.of(load(Cluster.ours(Rounds.OURS, Path.of(OPTIONS.get("--jar")), true, 3, ports(), false)));
        rounds.add("s without an acknowledgement when the leader is killed", ours, load -> load.failover(false));
        rounds.add("the same, if it is also the controller", ours, load -> load.failover(true));
        rounds.play(10, endNanos);
    }

    /** Each size has new clusters and the same warm-up, so that the larger one does not profit from warmer brokers. */
    private void idle(int partitions) throws Exception {
        var both = warm(kafkaAndOurs(3, false), 0);
        for (var load : both) {
            for (int i = 0; i < 3; i++) {
                load.singleWrites();
            }
        }
        for (var load : both) {
            load.addIdle(partitions);
        }
        rounds.add("CPU ms of all three for a write", both, Load::singleWrites);
        rounds.add("ms until it is acknowledged, median", both, load -> load.singleWaitMs(50));
        rounds.add("the same, 99th percentile", both, load -> load.singleWaitMs(99));
        rounds.add("CPU of all three at rest, in % of a core", both, Load::atRest);
        rounds.warmUp(1, 0);
        rounds.play(3, endNanos);
    }

    private void killsBeside(int partitions) throws Exception {
        var ours = warm(List.of(load(Cluster.ours(Rounds.OURS, Path.of(OPTIONS.get("--jar")), true, 3, ports(), false))), 0);
        ours.get(0).addIdle(partitions);
        rounds.add("s without an acknowledgement when the leader is killed", ours, load -> load.failover(false));
        rounds.add("s from its start until all its replicas are in sync", ours, Load::rejoin);
        rounds.play(3, endNanos);
    }

    private void partitions() throws Exception {
        rounds.add("s from a start after SIGKILL, with 2,000 partitions, to the first acknowledged record",
                kafkaAndOurs(1, false), load -> load.restart(2000));
        rounds.play(1, endNanos);
    }

    /** The contestants run one after the other, so that neither waits for a core that the other is using. */
    private void atSize(Scenario scenario) throws Exception {
        var table = new ScenarioTable();
        var only = OPTIONS.get("--only");
        try {
            for (var contestant : only.isEmpty() ? List.of("kafka", "ours") : List.of(only)) {
                var cluster = contestant.equals("kafka") ? Cluster.kafka(Rounds.KAFKA, scenario.nodes(), ports(), false)
                        : Cluster.ours(Rounds.OURS, Path.of(OPTIONS.get("--jar")), true, scenario.nodes(), ports(), false);
                try (var run = new ScenarioRun(cluster, table)) {
                    run.play(scenario);
                }
            }
        } finally {
            table.print();
        }
    }

    /** Uses two thirds of the remaining time to warm up, and measures in the rest. */
    private void playWarm(List<Load> loads) throws Exception {
        rounds.afterEach(() -> deleteWritten(loads));
        rounds.warmUp(1, endNanos - (endNanos - System.nanoTime()) / 3);
        loads.forEach(load -> load.cluster().proc().resetTotals());
        rounds.play(2, endNanos);
        for (var load : loads) {
            var proc = load.cluster().proc();
            rounds.note("largest resident memory, MiB", load.cluster().name(), proc.largestResidentMib());
            rounds.note("CPU of the JIT compiler, in % of the CPU that is counted", load.cluster().name(), proc.jitPercent());
        }
    }

    // ---- next to an earlier jar ----

    /**
     * Two warm JVMs of the same jar differ for as long as they run, so only a new pair of them is an independent sample. Each
     * pair warms up, writes 16 KiB batches for 60 rounds (clusters: 40), and gives its median ratio. The result is the
     * geometric mean of these.
     */
    private void change(int nodes) throws Exception {
        var ratios = new ArrayList<Double>();
        try {
            Rounds.repeat(2, endNanos, () -> ratios.add(newPair(nodes, ratios.size() % 2)));
        } finally {
            Rounds.printInterval(nodes == 1 ? "one broker" : "three brokers, `acks=all`", ratios);
        }
    }

    private double newPair(int nodes, int first) throws Exception {
        var pair = new ArrayList<Load>();
        for (int i = first; i < first + 2; i++) {
            var option = i % 2 == 0 ? "--jar" : "--before";
            pair.add(load(Cluster.ours(option, Path.of(OPTIONS.get(option)), false, nodes, ports(), false)));
        }
        var turns = new Rounds();
        warm(pair, 30_000 / nodes);
        turns.add("CPU s/GiB", pair, load -> load.write(nodes == 1 ? 8 * MIB : 4 * MIB, 1024, nodes, 16_384, "none"));
        turns.afterEach(() -> deleteWritten(pair));
        turns.warmUp(20, 0);
        turns.play(nodes == 1 ? 60 : 40, 0);
        stopAll();
        return turns.medianRatio("CPU s/GiB", "--jar", "--before");
    }

    // ---- contestants ----

    private List<Load> kafkaAndOurs(int nodes, boolean secure) throws Exception {
        return List.of(load(Cluster.kafka(Rounds.KAFKA, nodes, ports(), secure)),
                load(Cluster.ours(Rounds.OURS, Path.of(OPTIONS.get("--jar")), true, nodes, ports(), secure)));
    }

    private Load load(Cluster cluster) {
        var load = new Load(cluster);
        running.add(load);
        return load;
    }

    /** Starts the brokers. The JIT compiler counts calls and not bytes, so small batches warm them sooner than large ones. */
    private static List<Load> warm(List<Load> loads, int smallBatches) throws Exception {
        for (var load : loads) {
            load.cluster().start();
        }
        for (int sent = 0; sent < smallBatches; sent += 5000) {
            for (var load : loads) {
                load.write(5000 * 200, 100, load.cluster().nodes(), 300, "none");      // two records fit into a batch
            }
        }
        return loads;
    }

    /** Keeps the files small, and gives the brokers time to remove them before the next turn. */
    private static void deleteWritten(List<Load> loads) throws Exception {
        if (loads.get(0).writtenBytes() >= 128 * MIB) {
            for (var load : loads) {
                load.deleteTopics();
            }
            Thread.sleep(200);
        }
    }

    /** Returns the first of ten ports. */
    private static int ports() {
        return Integer.parseInt(OPTIONS.get("--port")) + nextPorts++ % 10 * 10;
    }

    private void stopAll() throws Exception {
        while (!running.isEmpty()) {
            running.remove(0).close();
        }
    }
}
