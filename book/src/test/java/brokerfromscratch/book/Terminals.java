package brokerfromscratch.book;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Types the sessions of one page, as a reader does in several terminals. A cluster that the page leaves running gets free ports,
 * so its addresses are translated in what is typed, and back in what is printed.
 */
final class Terminals implements AutoCloseable {
    private static final int USUAL_PORT = 9092;
    private static final int WAIT_SECONDS = 120;
    private static final String READY = "ready: ";
    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:\\d+");

    private final SandboxRepository sandbox;
    private final Deque<RunningCommand> leftRunning = new ArrayDeque<>();
    private final Map<String, String> realAddresses = new LinkedHashMap<>();
    private final Map<String, String> printedAddresses = new LinkedHashMap<>();

    private Terminals(SandboxRepository sandbox) {
        this.sandbox = sandbox;
    }

    /** Returns what each command of these blocks prints. */
    static List<List<String>> answers(SandboxRepository sandbox, List<Block> blocks) throws IOException, InterruptedException {
        var answers = new ArrayList<List<String>>();
        try (var terminals = new Terminals(sandbox)) {
            for (var block : blocks) {
                for (var exchange : block.exchanges()) {
                    answers.add(terminals.type(block, exchange));
                }
            }
        }
        return answers;
    }

    private List<String> type(Block block, Block.Exchange exchange) throws IOException, InterruptedException {
        var typed = exchange.typed().get(0).strip();
        var words = new ArrayList<>(List.of(translated(typed, realAddresses).split("\\s+")));
        Predicate<List<String>> agrees = output -> block.agrees(exchange.answer(), asPrinted(output));
        if (typed.equals(Block.CTRL_C)) {
            try (var command = leftRunning.pop()) {
                command.stop();
                return asPrinted(command.output());
            }
        }
        if (block.has("running") && exchange.equals(block.exchanges().get(block.exchanges().size() - 1))) {
            return asPrinted(leaveRunning(words, agrees));
        }
        var mayRepeat = block.has("settles") && (words.contains("--describe") || words.contains("--verify"));
        return asPrinted(run(words, mayRepeat ? agrees : output -> true));
    }

    private List<String> run(List<String> words, Predicate<List<String>> isFinal) throws IOException, InterruptedException {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        while (true) {
            try (var command = start(words)) {
                command.awaitEnd();
                if (isFinal.test(command.output()) || System.nanoTime() > deadline) {
                    return command.output();
                }
            }
        }
    }

    private List<String> leaveRunning(List<String> words, Predicate<List<String>> agrees)
            throws IOException, InterruptedException {
        if (words.get(1).equals("run")) {
            sandbox.deleteCluster();
            words.addAll(List.of("--port", "0"));
            leftRunning.push(start(words));
            learnAddresses(leftRunning.peek().awaitOutput(Terminals::isReady, WAIT_SECONDS));
        } else {
            leftRunning.push(start(words));
        }
        return leftRunning.peek().awaitOutput(agrees, WAIT_SECONDS);
    }

    /** The line with the addresses is complete when another one follows it. */
    private static boolean isReady(List<String> output) {
        return output.stream().dropWhile(line -> !line.startsWith(READY)).count() > 1;
    }

    private void learnAddresses(List<String> output) {
        var ready = output.stream().filter(line -> line.startsWith(READY)).findFirst()
            .orElseThrow(() -> new IllegalStateException("the cluster has not started:\n" + String.join("\n", output)));
        var addresses = ready.substring(READY.length()).split(",");
        for (int id = 1; id <= addresses.length; id++) {
            var printed = "127.0.0.1:" + BrokerCluster.port(USUAL_PORT, id);
            realAddresses.put(printed, addresses[id - 1]);
            printedAddresses.put(addresses[id - 1], printed);
        }
    }

    private RunningCommand start(List<String> words) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(words.subList(1, words.size()));
        if (words.get(0).equals("keytool")) {
            arguments.addAll(0, List.of(Processes.jdk("keytool"), "-J-Duser.language=en"));
            return sandbox.start(arguments);
        }
        if (!List.of("lab", "./lab").contains(words.get(0))) {
            throw new IllegalStateException("a session in a page calls only `lab` and `keytool`, but this is typed: " + words);
        }
        if (arguments.indexOf("kafka") == 0 && !realAddresses.isEmpty()) {
            sandbox.addKafkasTools();
            arguments.addAll(2, List.of("--bootstrap-server", realAddresses.values().iterator().next()));
        }
        return sandbox.startLab(arguments);
    }

    /** Kafka's tools separate their columns with tabs, for which a page has two blanks. */
    private List<String> asPrinted(List<String> output) {
        return Answer.tidy(output.stream().map(line -> translated(line, printedAddresses).replace("\t", "  ")).toList());
    }

    private static String translated(String text, Map<String, String> addresses) {
        return ADDRESS.matcher(text).replaceAll(address -> addresses.getOrDefault(address.group(), address.group()));
    }

    @Override
    public void close() throws IOException {
        while (!leftRunning.isEmpty()) {
            leftRunning.pop().close();
        }
    }
}
