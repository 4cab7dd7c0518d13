package brokerfromscratch.checks.clients;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;

/**
 * {@code lab author clients}: tries the client libraries of other people. The arguments are the names of clients; without any, it
 * tries all of them.
 *
 * <pre>
 *   -Dlab.root=FOLDER             the repository
 *   -Dagainst=HOST:PORT           uses this running broker instead of ours
 *   -Dapache.kafka.libs=FOLDER    uses Apache Kafka
 *   -Dsecurity=true               plays only the scenarios of security
 *   -Dcommand.config=FILE         the settings of a super user of the running broker, for these scenarios
 *   -Dwrite=true                  writes the table to mini-broker/CLIENTS.md
 * </pre>
 */
final class AllClients {
    private static final int KEYS = 100;
    private static final int PARTITIONS = 5;
    private static final boolean ONLY_SECURITY = Boolean.getBoolean("security");

    private AllClients() {}

    /** The exit code is 1 if a scenario has failed, and 2 if there is no such client. */
    public static void main(String[] arguments) throws InterruptedException {
        try {
            System.exit(run(ClientProgram.named(List.of(arguments))) ? 0 : 1);
        } catch (IllegalArgumentException | IllegalStateException | IOException e) {
            System.err.println("lab: " + e.getMessage());
            System.exit(e instanceof IllegalArgumentException ? 2 : 1);
        }
    }

    private static boolean run(List<ClientProgram> clients) throws IOException, InterruptedException {
        var repository = Path.of(System.getProperty("lab.root"));
        var reports = play(clients, new ClientWorkspace(repository));
        var table = ONLY_SECURITY ? new ResultTable(reports, Scenario.OF_SECURITY) : new ResultTable(reports);
        System.out.printf("%n%s%n", table.markdown().stripTrailing());
        if (Boolean.getBoolean("write")) {
            table.write(repository.resolve(ResultTable.PAGE));
        }
        return reports.stream().allMatch(report -> report.count(Outcome.Kind.FAILED) == 0);
    }

    private static List<ClientReport> play(List<ClientProgram> clients, ClientWorkspace workshop)
            throws IOException, InterruptedException {
        Files.createDirectories(workshop.folder());
        var partitions = writePartitions(workshop.folder().resolve("partitions.txt"));
        var reports = new ArrayList<ClientReport>();
        try (var compacted = new CompactedTopic(); var secured = SecuredTarget.open(workshop.folder().resolve("keys"))) {
            for (var client : clients) {
                var report = play(client, workshop, partitions, compacted, secured);
                System.out.printf("  %-16s %s%n", client.name(), result(report));
                reports.add(report);
            }
        }
        return reports;
    }

    /** Each client gets a new broker, because a restart takes longer the more partitions there are. */
    private static ClientReport play(ClientProgram client, ClientWorkspace workshop, Path partitions, CompactedTopic compacted,
            SecuredTarget secured) throws IOException, InterruptedException {
        try {
            workshop.prepare(client);
        } catch (ClientWorkspace.NotHere e) {
            return ClientReport.notRun(client, e.getMessage());
        }
        var prefix = client.name() + "-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        var run = new ClientRun(client, workshop.folder(client), prefix, (scenario, outcome) -> {
            if (outcome.kind() == Outcome.Kind.FAILED) {
                System.out.printf("  %-16s %s FAILED: %s%n", client.name(), scenario.title(), outcome.remark());
            }
        });
        if (!ONLY_SECURITY) {
            try (var broker = TargetBroker.open()) {
                run.play(broker, partitions, compacted);
            }
        }
        run.playSecurity(secured);
        return run.report();
    }

    /** A key and the partition that Java's producer puts it in, on each line. */
    private static Path writePartitions(Path file) throws IOException {
        return Files.write(file, IntStream.range(0, KEYS).mapToObj(i -> "key-" + i).map(key -> key + " "
            + BuiltInPartitioner.partitionForKey(key.getBytes(StandardCharsets.UTF_8), PARTITIONS)).toList());
    }

    private static String result(ClientReport report) {
        if (!report.ran()) {
            return "not run: " + report.outcomes().get(Scenario.METADATA).remark();
        }
        return "%s: %d ok, %d skipped, %d failed".formatted(report.version(), report.count(Outcome.Kind.OK),
            report.count(Outcome.Kind.SKIPPED), report.count(Outcome.Kind.FAILED));
    }
}
