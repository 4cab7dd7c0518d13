package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs the blocks of a chapter or deck from 31 to 38, as a reader does who has typed each piece above them. That changes the
 * learner's project and progress, so each such page gets its own copy of the repository.
 */
final class OwnBrokerPage {
    private static final Pattern PIECE = Pattern.compile("piece::([\\w-]+)\\[.*");
    private static final String GUIDED_FENCE = "=====";

    private final Path page;
    private final int lab;
    private final List<String> lines;
    private final Pieces pieces;
    private final SandboxRepository sandbox;

    OwnBrokerPage(Path root, Path page, Path work) throws IOException {
        this.page = page;
        this.lab = Integer.parseInt(page.getFileName().toString().substring(0, 2));
        this.lines = Files.readAllLines(root.resolve(page));
        this.pieces = Pieces.read(root.resolve(PieceBlocks.MODULE));
        this.sandbox = SandboxRepository.plainCopyOf(root, work);
    }

    static boolean isOne(Path page) {
        return page.getFileName().toString().matches("3[1-8]-.*");
    }

    /** Returns what each command of these blocks prints. They are all of one kind. */
    List<List<String>> answers(List<Block> blocks) throws IOException, InterruptedException {
        var answers = new ArrayList<List<String>>();
        var groups = blocks.stream().collect(Collectors.groupingBy(this::lastStopAbove, TreeMap::new, Collectors.toList()));
        for (var group : groups.values()) {
            sandbox.setOwnBroker(programAt(group.get(0)));
            answers.addAll(group.get(0).kind() == Block.Kind.session ? Terminals.answers(sandbox, group) : inOneShell(group));
        }
        return answers;
    }

    /** Returns a line's index. The reader stops all programs at each piece, and at both ends of a guided way. */
    private int lastStopAbove(Block block) {
        return IntStream.range(0, block.line())
            .filter(index -> lines.get(index).equals(GUIDED_FENCE) || PIECE.matcher(lines.get(index)).matches()).max().orElse(0);
    }

    private Map<String, String> programAt(Block block) {
        if (page.startsWith("slides")) {                // a deck shows only some pieces, so it gets all of its lab
            return pieces.programAfter(lab + 1, 0);
        }
        var last = lines.stream().limit(block.line()).map(PIECE::matcher).filter(line -> line.matches())
            .map(line -> pieces.named(lab, line.group(1))).reduce((earlier, later) -> later);
        if (last.isPresent() && !last.get().runs()) {
            throw new IllegalStateException("%s: the piece above, %s, needs `runs: true` in pieces/%d.yaml"
                .formatted(block.where(block.line()), last.get().name(), lab));
        }
        return last.map(pieces::programAfter).orElseGet(() -> pieces.programAfter(lab, 0));
    }

    private List<List<String>> inOneShell(List<Block> transcripts) throws IOException, InterruptedException {
        var exchanges = transcripts.stream().flatMap(block -> block.exchanges().stream()).toList();
        var script = Files.writeString(Files.createTempFile("transcript", ".jsh"), Shell.typed(exchanges));
        var arguments = new ArrayList<>(List.of("jshell", String.valueOf(lab), "--script", script.toString()));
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
