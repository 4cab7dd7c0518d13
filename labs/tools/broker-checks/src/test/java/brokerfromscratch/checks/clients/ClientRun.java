package brokerfromscratch.checks.clients;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.checks.clients.GroupScenarios.Protocol;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Plays all scenarios with one client. One thread reads what its program prints; another one kills it if it takes too long. */
final class ClientRun {
    private static final int TIMEOUT_S = 240;

    private final ClientProgram client;
    private final Path folder;
    private final String prefix;
    private final BiConsumer<Scenario, Outcome> listener;
    private final Map<Scenario, Outcome> outcomes = new EnumMap<>(Scenario.class);
    private TargetBroker broker;                                   // null before play
    private String version = "";

    /**
     * @param folder   where the program is prepared; its stderr goes into {@code errors.log} there
     * @param prefix   the first part of the names of all topics of this run; no topic has it yet
     * @param listener receives each outcome immediately
     */
    ClientRun(ClientProgram client, Path folder, String prefix, BiConsumer<Scenario, Outcome> listener) {
        this.client = client;
        this.folder = folder;
        this.prefix = prefix;
        this.listener = listener;
    }

    /**
     * Plays all scenarios except those of security. One that the program does not mention has failed.
     *
     * @param partitions the file of keys and partitions
     * @param compacted  is the same for all clients
     */
    void play(TargetBroker target, Path partitions, CompactedTopic compacted) throws IOException, InterruptedException {
        broker = target;
        playProgram(program(List.of(broker.bootstrapServers(), prefix, partitions.toString()))
            .redirectError(folder.resolve("errors.log").toFile()).start());
        playGroups(compacted);
        for (var scenario : Scenario.values()) {
            if (!outcomes.containsKey(scenario) && !Scenario.OF_SECURITY.contains(scenario)) {
                put(scenario, Outcome.failed("the program reported no result; see " + folder.resolve("errors.log")));
            }
        }
    }

    void playSecurity(SecuredTarget target) throws IOException, InterruptedException {
        var scenarios = new SecurityScenarios(this::program, folder, target);
        for (var scenario : Scenario.OF_SECURITY) {
            put(scenario, scenarios.play(scenario));
        }
        version = scenarios.version().orElse(version);
    }

    ClientReport report() {
        return new ClientReport(client, version.isEmpty() ? client.name() : version, outcomes);
    }

    private ProcessBuilder program(List<String> arguments) {
        var command = new ArrayList<>(client.run().apply(folder));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve("errors.log").toFile()));
        builder.environment().putAll(ClientProgram.environment(folder.getParent()));
        return builder;
    }

    private void playProgram(Process process) throws IOException, InterruptedException {
        CompletableFuture.delayedExecutor(TIMEOUT_S, TimeUnit.SECONDS).execute(() -> Processes.kill(process));
        var hook = new Thread(() -> Processes.kill(process), "kill the client");
        Runtime.getRuntime().addShutdownHook(hook);
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            listen(lines, process);
        } finally {
            Processes.kill(process);
            Runtime.getRuntime().removeShutdownHook(hook);
        }
    }

    private void playGroups(CompactedTopic compacted) throws InterruptedException {
        try (var groups = new GroupScenarios(this::program, folder, broker.bootstrapServers())) {
            var hook = new Thread(groups::close, "kill the members of groups");
            Runtime.getRuntime().addShutdownHook(hook);
            try {
                groups.play(prefix, Protocol.CLASSIC, this::put);
                if (client.hasConsumerProtocol()) {
                    groups.play(prefix, Protocol.CONSUMER, this::put);
                } else {
                    var skipped = new Outcome(Outcome.Kind.SKIPPED, "this version has only the classic protocol");
                    Protocol.CONSUMER.scenarios().forEach(scenario -> put(scenario, skipped));
                }
                put(Scenario.QUEUE, client.hasShareConsumer() ? groups.workOnQueue(prefix)
                    : new Outcome(Outcome.Kind.SKIPPED, "this version has no share consumer"));
                put(Scenario.COMPACTED, broker.cluster() == null
                    ? new Outcome(Outcome.Kind.SKIPPED, "the broker is not ours to stop")
                    : groups.readCompacted(prefix, compacted));
            } finally {
                Runtime.getRuntime().removeShutdownHook(hook);
            }
        }
    }

    private void listen(BufferedReader lines, Process process) throws IOException, InterruptedException {
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.equals("kill")) {
                answer(process, broker.killAndRestart() ? "back" : "the broker is not ours to kill");
            } else if (line.startsWith("version ")) {
                version = line.substring("version ".length());
            } else {
                var result = Outcome.Line.of(line);
                if (result.isPresent()) {
                    put(result.get().scenario(), examined(result.get().scenario(), result.get().outcome()));
                }
            }
        }
    }

    private static void answer(Process process, String word) {
        var input = process.outputWriter(StandardCharsets.UTF_8);
        try {
            input.write(word + "\n");
            input.flush();
        } catch (IOException e) {
            // the program has ended already; the scenarios that are missing will be reported as failed
        }
    }

    /** The outcome "ok" of a codec counts only if the batches in the file have that codec. */
    private Outcome examined(Scenario scenario, Outcome outcome) throws IOException {
        var codec = scenario.codec().filter(name -> outcome.kind() == Outcome.Kind.OK);
        if (codec.isEmpty() || broker.data().isEmpty()) {
            return outcome;
        }
        var found = CodecOnDisk.of(broker.data().get(), prefix + "-" + scenario.title());
        if (found.contains(codec.get()) && (found.size() == 1 || !codec.get().equals("none"))) {
            return outcome;
        }
        return Outcome.failed("the batches in the file have the codec " + found);
    }

    private void put(Scenario scenario, Outcome outcome) {
        outcomes.put(scenario, outcome);
        listener.accept(scenario, outcome);
    }
}
