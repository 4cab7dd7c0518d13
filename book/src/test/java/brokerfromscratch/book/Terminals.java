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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Types the sessions of one page, as a reader does in several terminals. A cluster that the page leaves running gets free ports,
 * so its addresses are translated in what is typed, and back in what is printed.
 */
final class Terminals implements AutoCloseable {
    private static final int USUAL_PORT = 9092;
    private static final int WAIT_SECONDS = 120;
    private static final String READY = "ready: ";
    /** The small broker may print anything, so there we wait for this line of {@code lab}. */
    private static final String OWN_BROKER_READY = "Clients can connect to ";
    private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:|\\bport )\\d+");

    private final SandboxRepository sandbox;
    private final Deque<Terminal> leftRunning = new ArrayDeque<>();
    private final Map<String, String> realPorts = new LinkedHashMap<>();
    private final Map<String, String> printedPorts = new LinkedHashMap<>();

    /** A command that was left running by a block with this title. */
    private static final class Terminal {
        private final String title;
        private final RunningCommand command;
        private int shownLines;

        Terminal(String title, RunningCommand command) {
            this.title = title;
            this.command = command;
        }

        /** Returns the output after the lines that earlier blocks have shown. */
        List<String> awaitMore(Predicate<List<String>> agrees) throws IOException, InterruptedException {
            var more = notShown(command.awaitOutput(output -> agrees.test(notShown(output)), WAIT_SECONDS));
            // A final `...` must not use up lines that happen to come early.
            shownLines += IntStream.range(0, more.size()).filter(count -> agrees.test(more.subList(0, count))).findFirst()
                .orElse(more.size());
            return more;
        }

        private List<String> notShown(List<String> output) {
            return output.subList(shownLines, output.size());
        }
    }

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
        Predicate<List<String>> agrees = output -> block.agrees(exchange.answer(), asPrinted(output));
        if (exchange.typed().isEmpty()) {
            return asPrinted(terminalOf(block).awaitMore(agrees));
        }
        var typed = exchange.typed().get(0).strip();
        var words = new ArrayList<>(List.of(translated(typed, realPorts).split("\\s+")));
        if (typed.equals(Block.CTRL_C)) {
            var terminal = terminalOf(block);
            leftRunning.remove(terminal);
            try (var command = terminal.command) {
                command.stop();
                return asPrinted(command.output());
            }
        }
        if (block.has("running") && exchange.equals(block.exchanges().get(block.exchanges().size() - 1))) {
            return asPrinted(leaveRunning(block.title(), words).awaitMore(agrees));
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

    private Terminal terminalOf(Block block) {
        return leftRunning.stream().filter(terminal -> terminal.title.equals(block.title())).findFirst()
            .orElseThrow(() -> new IllegalStateException("%s: no command is running in a session with the title '%s'"
                .formatted(block.where(block.line()), block.title())));
    }

    private Terminal leaveRunning(String title, List<String> words) throws IOException, InterruptedException {
        var startsBrokers = words.get(1).equals("run");
        if (startsBrokers) {
            sandbox.deleteCluster();
            words.addAll(List.of("--port", "0"));
        }
        var command = start(words);
        leftRunning.push(new Terminal(title, command));
        if (startsBrokers) {
            learnPorts(command, words.get(2).matches("\\d\\d") ? OWN_BROKER_READY : READY);
        }
        return leftRunning.peek();
    }

    private void learnPorts(RunningCommand command, String beginning) throws IOException, InterruptedException {
        var ready = command.awaitLine(beginning, WAIT_SECONDS);
        var ports = PORT.matcher(ready).results().map(MatchResult::group).toList();
        for (int id = 1; id <= ports.size(); id++) {
            var printed = String.valueOf(BrokerCluster.port(USUAL_PORT, id));
            realPorts.put(printed, ports.get(id - 1));
            printedPorts.put(ports.get(id - 1), printed);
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
        if (arguments.indexOf("kafka") == 0 && !realPorts.isEmpty()) {
            sandbox.addKafkasTools();
            if (!arguments.contains("--bootstrap-server")) {
                arguments.addAll(2, List.of("--bootstrap-server", "127.0.0.1:" + realPorts.values().iterator().next()));
            }
        }
        return sandbox.startLab(arguments);
    }

    /** Kafka's tools separate their columns with tabs, for which a page has two blanks. */
    private List<String> asPrinted(List<String> output) {
        return Answer.tidy(output.stream().map(line -> translated(line, printedPorts).replace("\t", "  ")).toList());
    }

    private static String translated(String text, Map<String, String> ports) {
        return PORT.matcher(text).replaceAll(port -> ports.getOrDefault(port.group(), port.group()));
    }

    @Override
    public void close() throws IOException {
        while (!leftRunning.isEmpty()) {
            leftRunning.pop().command.close();
        }
    }
}
