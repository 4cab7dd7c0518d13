package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Runs the blocks of a chapter or deck from 31 to 38, each on the {@link ProjectOnPage project that its reader has}. That
 * changes the learner's project and progress, so each such page gets its own copy of the repository.
 */
final class OwnBrokerPage {
    private final int lab;
    private final ProjectOnPage project;
    private final SandboxRepository sandbox;

    OwnBrokerPage(Path root, Path page, SandboxRepository sandbox) throws IOException {
        this.lab = ProjectOnPage.labOf(page);
        this.project = ProjectOnPage.read(root, page);
        this.sandbox = sandbox;
    }

    static boolean isOne(Path page) {
        return page.getFileName().toString().matches("3[1-8]-.*") || page.equals(Sources.COMPARISON);
    }

    /** Returns what each command of these blocks prints. They are all of one kind. */
    List<List<String>> answers(List<Block> blocks) throws IOException, InterruptedException {
        var answers = new ArrayList<List<String>>();
        var groups = blocks.stream()
            .collect(Collectors.groupingBy(block -> project.lastStopAbove(block.line()), TreeMap::new, Collectors.toList()));
        for (var group : groups.values()) {
            sandbox.setOwnBroker(project.at(group.get(0).line()));
            answers.addAll(group.get(0).kind() == Block.Kind.session ? Terminals.answers(sandbox, group) : inShells(group));
        }
        return answers;
    }

    /** The transcripts with {@code %large} have a second shell. The two share nothing, so one can run after the other. */
    private List<List<String>> inShells(List<Block> transcripts) throws IOException, InterruptedException {
        var byLine = new TreeMap<Integer, List<String>>();
        for (var ofShell : transcripts.stream().collect(Collectors.groupingBy(block -> block.has("large"))).values()) {
            var answers = inOneShell(ofShell).iterator();
            ofShell.forEach(block -> block.exchanges().forEach(exchange -> byLine.put(exchange.line(), answers.next())));
        }
        return List.copyOf(byLine.values());
    }

    private List<List<String>> inOneShell(List<Block> transcripts) throws IOException, InterruptedException {
        var exchanges = transcripts.stream().flatMap(block -> block.exchanges().stream()).toList();
        var script = Files.writeString(Files.createTempFile("transcript", ".jsh"), Shell.typed(exchanges));
        var arguments = new ArrayList<>(List.of("jshell", "--script", script.toString()));
        if (!transcripts.get(0).has("large")) {
            arguments.add(String.valueOf(lab));
        }
        if (transcripts.get(0).has("cluster")) {
            arguments.addAll(List.of("--brokers", "3"));
        }
        if (transcripts.get(0).has("finished")) {
            arguments.add("--finished");
        }
        try (var shell = sandbox.startLab(arguments)) {
            shell.awaitEnd();
            return Shell.answersIn(shell.text(), exchanges);
        } finally {
            Files.delete(script);
        }
    }
}
