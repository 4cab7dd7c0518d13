package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.condition.OS;

/**
 * Most of the time goes into starting programs and waiting for brokers. So three pages run at the same time, and each page
 * with lab commands gets its own copy of the repository. All begin when the first test does.
 *
 * <p>This class runs what a reader of the recommended course meets, and {@link PrintedInVolumeTwoTest} runs the rest.
 */
@DisplayName("What is printed in the recommended course runs")
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
class PrintedTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Path WORK = ROOT.resolve("book/target/printed");
    private static final boolean UPDATE = !System.getProperty("book.update", "no").equals("no");
    private static final Pattern ONLY = Pattern.compile(System.getProperty("book.only", "."));

    private static final Pattern FAILED =
        Pattern.compile("(?m)^\\| {2}(Error:|Exception |State engine terminated|.* cannot be (invoked|instantiated|referenced))");

    /** The decks and labs of the recommended course, and two pages that are in no volume. */
    private static final Pattern BESIDE_VOLUME_ONE =
        Pattern.compile("(slides|labs)/(3[1-8]|12|19|23|26)-.*|README\\.md|book/jshell\\.adoc");

    private ExecutorService forSmallBroker;
    private ExecutorService forOthers;
    private SandboxRepository fresh;
    private Map<Path, Future<List<List<String>>>> sessions;
    private Map<Path, Future<List<List<String>>>> transcripts;
    private Map<Path, Future<String>> explorations;

    /** Returns true if this class runs the file. */
    boolean runs(Path file, Course course) {
        return Volume.THIN.has(file, course) || BESIDE_VOLUME_ONE.matcher(Sources.slashes(file)).matches();
    }

    /** The slowest kind comes first, so that the threads finish at about the same time. */
    @BeforeAll
    void begin() throws IOException {
        forSmallBroker = Executors.newSingleThreadExecutor();
        forOthers = Executors.newFixedThreadPool(2);
        fresh = SandboxRepository.copyOf(ROOT, WORK.resolve("fresh"));
        sessions = submit(pagesWith(Block.Kind.session), page -> inSandbox(page, Block.Kind.session));
        transcripts = submit(pagesWith(Block.Kind.transcript),
            page -> OwnBrokerPage.isOne(page) ? inSandbox(page, Block.Kind.transcript)
                : new Shell(ROOT, WORK, labOf(page)).answers(exchanges(page, Block.Kind.transcript)));
        explorations = submit(explorationFiles(),
            file -> new Shell(ROOT, WORK, labOf(file)).play(Files.readString(ROOT.resolve(file))));
    }

    private List<List<String>> inSandbox(Path page, Block.Kind kind) throws IOException, InterruptedException {
        var sandbox = fresh.copyTo(WORK.resolve(Thread.currentThread().getName()));
        return OwnBrokerPage.isOne(page) ? new OwnBrokerPage(ROOT, page, sandbox).answers(blocks(page, kind))
            : Terminals.answers(sandbox, blocks(page, kind));
    }

    @AfterAll
    void end() {
        forSmallBroker.shutdownNow();
        forOthers.shutdownNow();
    }

    private interface Run<T> {
        T of(Path file) throws Exception;
    }

    private <T> Map<Path, Future<T>> submit(Stream<Path> files, Run<T> run) throws IOException {
        var course = Sources.of(ROOT).course();
        var results = new LinkedHashMap<Path, Future<T>>();
        files.filter(file -> runs(file, course) && ONLY.matcher(Sources.slashes(file)).find())
            .forEach(file -> results.put(file, executorFor(file).submit(() -> run.of(file))));
        return results;
    }

    /** The small broker's pages take turns, because its elections have short timeouts. */
    private ExecutorService executorFor(Path file) {
        return OwnBrokerPage.isOne(file) ? forSmallBroker : forOthers;
    }

    private static List<Block.Exchange> exchanges(Path page, Block.Kind kind) throws IOException {
        return blocks(page, kind).stream().flatMap(block -> block.exchanges().stream()).toList();
    }

    @TestFactory
    @DisplayName("each transcript of JShell")
    Stream<DynamicTest> transcripts() {
        return transcripts.entrySet().stream().map(page -> dynamicTest(page.getKey().toString(),
            () -> compare(page.getKey(), Block.Kind.transcript, page.getValue().get())));
    }

    @TestFactory
    @DisplayName("each session with the lab command")
    Stream<DynamicTest> sessions() {
        return sessions.entrySet().stream().map(page -> dynamicTest(page.getKey().toString(),
            () -> compare(page.getKey(), Block.Kind.session, page.getValue().get())));
    }

    @TestFactory
    @DisplayName("each explore.jsh, as it stands")
    Stream<DynamicTest> explorations() {
        return explorations.entrySet().stream().map(file -> dynamicTest(file.getKey().toString(),
            () -> assertThat(failures(file.getValue().get())).as("what fails in %s", file.getKey()).isEmpty()));
    }

    private static Stream<Path> explorationFiles() throws IOException {
        var found = new ArrayList<Path>();
        for (var chapter : Sources.of(ROOT).course().chapters()) {
            var file = Path.of("labs", chapter.folder(), "explore.jsh");
            if (Files.exists(ROOT.resolve(file))) {
                found.add(file);
            }
        }
        return found.stream();
    }

    /** What was typed and what JShell says to it, for each snippet that it complains about. */
    private static List<String> failures(String said) {
        return Stream.of(said.split("(?m)^(?=jshell> )")).filter(piece -> FAILED.matcher(piece).find()).toList();
    }

    private static void compare(Path page, Block.Kind kind, List<List<String>> answers) throws IOException {
        var differences = new ArrayList<String>();
        var next = 0;
        var wrong = new ArrayList<Block>();
        var right = new ArrayList<List<String>>();
        for (var block : blocks(page, kind)) {
            var exchanges = block.exchanges();
            var came = answers.subList(next, next += exchanges.size());
            var before = differences.size();
            for (int i = 0; i < exchanges.size(); i++) {
                var exchange = exchanges.get(i);
                if (!block.agrees(exchange.answer(), came.get(i))) {
                    differences.add(block.where(exchange.line()) + ": " + String.join("\n", exchange.typed()) + "\n"
                        + Answer.difference(exchange.answer(), came.get(i)));
                }
            }
            var all = came.stream().flatMap(List::stream).toList();
            if (!Answer.areTied(block.tied(), block.lines(), all)) {
                differences.add(block.where(block.line()) + ": the numbers after " + block.tied() + " do not add up\n"
                    + Answer.difference(block.lines(), all));
            }
            if (block.has("failover") && !FailOver.agrees(block.lines(), all)) {
                differences.add(block.where(block.line()) + ": the number of leaders or of moved partitions differs\n"
                    + Answer.difference(block.lines(), all));
            }
            if (differences.size() > before && UPDATE && !block.hasGaps()) {
                differences.subList(before, differences.size()).clear();
                wrong.add(block);
                right.add(block.with(came));
            }
        }
        rewrite(wrong, right);
        if (!differences.isEmpty()) {
            fail(Sources.slashes(page) + " has stale output; " + remedyFor(page) + "\n\n" + String.join("\n", differences));
        }
    }

    private static String remedyFor(Path page) {
        return UPDATE ? "edit these blocks by hand, because they have gaps (...)"
            : "if the new output is right, run: mvn -pl book -am verify \"-Dbook.only=%s\" \"-Dbook.update\""
                .formatted(Sources.slashes(page));
    }

    /** From the last to the first, so that the lines of those before stay where they are. */
    private static void rewrite(List<Block> blocks, List<List<String>> right) throws IOException {
        for (int i = blocks.size() - 1; i >= 0; i--) {
            var block = blocks.get(i);
            var lines = new ArrayList<>(Files.readAllLines(ROOT.resolve(block.file())));
            var old = lines.subList(block.line() - 1, block.line() - 1 + block.lines().size());
            old.clear();
            old.addAll(right.get(i));
            Files.write(ROOT.resolve(block.file()), lines);
            System.out.println("updated " + block.where(block.line()));
        }
    }

    private static Stream<Path> pagesWith(Block.Kind kind) throws IOException {
        var all = new ArrayList<>(Sources.of(ROOT).pages());
        all.add(Path.of("README.md"));
        Deck.all(ROOT).forEach(deck -> all.add(deck.file()));
        var pages = new ArrayList<Path>();
        for (var page : all) {
            if (!blocks(page, kind).isEmpty()) {
                pages.add(page);
            }
        }
        return pages.stream();
    }

    /**
     * On Windows, a test can only kill a command, so there a page ends before the first one that needs Ctrl-C.
     * {@link StreamsOnOwnBrokerTest} runs the blocks with {@code %own}.
     */
    private static List<Block> blocks(Path page, Block.Kind kind) throws IOException {
        return Block.in(ROOT, page).stream().filter(block -> block.kind() == kind && !block.has("own"))
            .takeWhile(block -> !(block.has("running") && OS.WINDOWS.isCurrentOs())).toList();
    }

    /** What {@code lab jshell NN} imports, for a page or a file that belongs to lab NN. */
    private static Path labOf(Path file) throws IOException {
        var relative = Sources.slashes(file);
        for (var chapter : Sources.of(ROOT).course().chapters()) {
            var yaml = ROOT.resolve("labs").resolve(chapter.folder()).resolve("lab.yaml");
            if (relative.contains(chapter.folder()) && Files.exists(yaml)) {
                return yaml.getParent();
            }
        }
        return null;
    }
}
