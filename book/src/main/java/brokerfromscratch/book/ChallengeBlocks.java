package brokerfromscratch.book;

import brokerfromscratch.playground.Challenges;
import brokerfromscratch.playground.game.Challenge;
import brokerfromscratch.playground.game.Solution;
import brokerfromscratch.recording.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.asciidoctor.ast.StructuralNode;
import org.asciidoctor.extension.BlockMacroProcessor;

/**
 * The macro {@code challenge::NAME,NAME[]}, or {@code challenge::all[]}: plays the solutions of these challenges, and puts them
 * into the page. On paper, a challenge is its goal and the stills of its solution. Only the first chapter that poses it
 * has the stills.
 */
final class ChallengeBlocks extends BlockMacroProcessor {
    /** What a page needs for its challenges, from the book's theme. */
    private static final List<String> FILES = List.of("playground.css");

    private final Recordings recordings;
    private final BiConsumer<String, String> problems;
    private final Map<String, Solution> solutions = new HashMap<>();
    /** By the name of a challenge, the title of the chapter that has its stills on paper. */
    private final Map<String, String> printedIn = new HashMap<>();

    /** @param problems gets the text by which the line can be found, and what is wrong */
    ChallengeBlocks(Recordings recordings, BiConsumer<String, String> problems) {
        super("challenge");
        this.recordings = recordings;
        this.problems = problems;
    }

    static void copyFilesTo(Path root, Path folder) throws IOException {
        for (var file : FILES) {
            Files.copy(root.resolve("book/theme").resolve(file), folder.resolve(file));
        }
    }

    @Override
    public StructuralNode process(StructuralNode parent, String names, Map<String, Object> attributes) {
        try {
            var backend = parent.getDocument().getAttribute("backend");
            if (backend.equals("html5") || backend.equals("revealjs")) {
                var toBook = backend.equals("revealjs") ? null : wayToBook(parent);
                return createBlock(parent, "pass", new ChallengeHtml(toBook, this::solution).of(named(names)));
            }
            parseContent(parent, names.equals("all") ? goals() : onPaper(named(names), chapterOf(parent)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            problems.accept("challenge::" + names + "[", names + ": " + e.getMessage());
        }
        return null;
    }

    private static String wayToBook(StructuralNode node) {
        var isChapter = String.valueOf(node.getDocument().getAttribute("docdir")).endsWith("chapters");
        return isChapter ? "../" : "";
    }

    static List<Challenge> named(String names) {
        return names.equals("all") ? Challenges.ALL
            : Stream.of(names.split(",")).map(name -> Challenges.named(name)
                .orElseThrow(() -> new IllegalArgumentException("no board has the challenge " + name))).toList();
    }

    private Solution solution(Challenge challenge) {
        return solutions.computeIfAbsent(challenge.name(), name -> Solution.of(challenge));
    }

    /** The chapters have the solutions, so the list of all does not repeat them. */
    private static List<String> goals() {
        return Challenges.ALL.stream().filter(Challenge::hasGoal).map(each -> ". *%s.* %s (%s)".formatted(each.title(),
            each.goal(), each.name().equals("first-kill") ? "first page" : "chapter " + each.chapter().substring(0, 2))).toList();
    }

    private static String chapterOf(StructuralNode node) {
        return node.getContext().equals("section") && node.getLevel() == 1 ? node.getTitle()
            : chapterOf((StructuralNode) node.getParent());
    }

    private List<String> onPaper(List<Challenge> challenges, String chapter) throws IOException {
        var lines = new ArrayList<String>();
        for (var challenge : challenges) {
            var played = solution(challenge).recording();
            lines.addAll(List.of("*Challenge: " + challenge.goal() + "* " + challenge.opening(), ""));
            var moves = solution(challenge).moves();
            var earlier = printedIn.putIfAbsent(challenge.name(), chapter);
            if (earlier == null) {
                lines.addAll(recordings.stills("challenge-" + challenge.name(),
                    new Recording(played.title() + ": " + moves, played.runs())));
            } else {
                lines.addAll(List.of("A solution: %s. Its pictures are in the chapter _%s_.".formatted(moves, earlier), ""));
            }
            lines.addAll(List.of(solution(challenge).lesson(), ""));
        }
        return lines;
    }
}
