package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The small broker that a reader has at each line of a chapter or deck from 31 to 38. The reader of a guided way has typed each
 * piece above that line. The reader of the open text goes task by task, so {@code lab start} has already brought the code up to
 * the next task, with stubs.
 */
record ProjectOnPage(Path page, int lab, List<String> lines, Pieces pieces) {
    private static final Pattern PIECE = Pattern.compile("piece::([\\w-]+)\\[.*");
    private static final Pattern STEP = Pattern.compile("\\[#step-(\\d)]");
    private static final String GUIDED_FENCE = "=====";

    /** @param page relative to {@code root} */
    static ProjectOnPage read(Path root, Path page) throws IOException {
        return new ProjectOnPage(page, labOf(page), Files.readAllLines(root.resolve(page)),
            Pieces.read(root.resolve(PieceBlocks.MODULE)));
    }

    static int labOf(Path page) {
        return page.equals(Sources.COMPARISON) ? 38 : Integer.parseInt(page.getFileName().toString().substring(0, 2));
    }

    /** Returns a line's index. The reader stops all programs at each step, at each piece, and at both ends of a guided way. */
    int lastStopAbove(int line) {
        var isStop = PIECE.asMatchPredicate().or(STEP.asMatchPredicate()).or(GUIDED_FENCE::equals);
        return IntStream.range(0, line).filter(index -> isStop.test(lines.get(index))).max().orElse(0);
    }

    /** Returns the texts of the files, by path. */
    Map<String, String> at(int line) {
        if (page.startsWith("slides") || page.equals(Sources.COMPARISON)) {     // these show few pieces, or none
            return pieces.programAfter(lab + 1, 0);
        }
        var isInGuidedWay = lines.stream().limit(line).filter(GUIDED_FENCE::equals).count() % 2 == 1;
        return isInGuidedWay ? lineByLine(line) : taskByTask(line);
    }

    private Map<String, String> lineByLine(int line) {
        var last = above(line, PIECE).map(name -> pieces.named(lab, name)).reduce((earlier, later) -> later);
        if (last.isPresent() && !last.get().runs()) {
            throw new IllegalStateException("%s:%d: the piece above, %s, needs `runs: true` in pieces/%d.yaml"
                .formatted(page, line, last.get().name(), lab));
        }
        return last.map(pieces::programAfter).orElseGet(() -> pieces.programAfter(lab, 0));
    }

    private Map<String, String> taskByTask(int line) {
        int step = above(line, STEP).map(Integer::valueOf).reduce(1, Math::max);
        var given = pieces.tasks().stream().filter(task -> task.lab() == lab && task.step() >= step).mapToInt(Piece::step).min()
            .orElse(Integer.MAX_VALUE);                 // after a lab's last task, the reader gets the rest of it
        var read = above(line, PIECE).toList();
        return pieces.withBodies(task -> task.lab() < lab || read.contains(task.name()) ? task.task().body() : task.task().stub())
            .programAfter(lab, given);
    }

    /** Returns the first group of each line above this one that matches. */
    private Stream<String> above(int line, Pattern pattern) {
        return lines.stream().limit(line).map(pattern::matcher).filter(Matcher::matches).map(found -> found.group(1));
    }
}
