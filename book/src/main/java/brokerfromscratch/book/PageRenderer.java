package brokerfromscratch.book;

import brokerfromscratch.brokers.machine.CloneAddress;
import brokerfromscratch.lab.marks.StandIns;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.logging.Logger;
import org.asciidoctor.Asciidoctor;
import org.asciidoctor.Attributes;
import org.asciidoctor.Options;
import org.asciidoctor.SafeMode;
import org.asciidoctor.ast.Document;
import org.asciidoctor.extension.Treeprocessor;
import org.asciidoctor.jruby.AsciidoctorJRuby;
import org.asciidoctor.log.LogRecord;
import org.asciidoctor.log.Severity;

/**
 * Converts pages with Asciidoctor. It takes two seconds to start, and then less than a tenth of a second for each page. All
 * warnings are reported as problems. After you change how code is converted, clear the {@link ListingCache}.
 */
final class PageRenderer implements AutoCloseable {
    /** This reference prevents the garbage collector from removing the logger with its settings. */
    private static final Logger CONSOLE = Logger.getLogger("asciidoctor");

    private final Path root;
    private final Path work;
    private final Problems problems;
    private final Asciidoctor asciidoctor;
    private final Optional<String> cloneAddress;
    private final ListingCache listings;
    private Path current;

    private PageRenderer(Path root, Path work, Problems problems) {
        this.root = root;
        this.current = root;
        this.work = work;
        this.problems = problems;
        this.cloneAddress = CloneAddress.of(root);
        CONSOLE.setUseParentHandlers(false);              // its warnings are in the problems
        Locale.setDefault(Locale.ROOT);                   // PlantUML does not work with a Turkish locale
        asciidoctor = Asciidoctor.Factory.create();
        var version = asciidoctor.getClass().getPackage().getImplementationVersion();       // its jar contains Rouge
        listings = new ListingCache(work.resolveSibling("listing-cache"), Objects.requireNonNull(version), problems);
        asciidoctor.registerLogHandler(this::log);
    }

    /** @param work a folder for pictures. Diagrams are written to it; the other pictures must already be there */
    static PageRenderer forPages(Path root, Path work, Problems problems) {
        var renderer = new PageRenderer(root, work, problems);
        renderer.addExtensions();
        return renderer;
    }

    /** Returns a renderer without macros and diagrams, which Asciidoctor would set up again for each {@link #listing}. */
    static PageRenderer forListings(Path root, Path work, Problems problems) {
        return new PageRenderer(root, work, problems);
    }

    private void addExtensions() {
        asciidoctor.unwrap(AsciidoctorJRuby.class).requireLibrary("asciidoctor-diagram");
        asciidoctor.getExtensionRegistry().treeprocessor(new WithoutLessonMarks()).treeprocessor(new FileNames(root));
        asciidoctor.getExtensionRegistry().blockMacro(new TypicalMistakes(root)).blockMacro(new Timetables(root, problems));
        BiConsumer<String, String> report =
            (line, problem) -> problems.add(Sources.where(root, root.relativize(current), line), problem);
        var recordings = new Recordings(work, report);
        asciidoctor.getExtensionRegistry().blockMacro(recordings).blockMacro(new RecordingList(root, recordings))
            .blockMacro(new ChallengeBlocks(recordings, report));
        asciidoctor.getExtensionRegistry().treeprocessor(new Signposts(root));
        var java = new CodeLines(code -> listing("java", code));
        asciidoctor.getExtensionRegistry().blockMacro(new PieceBlocks("piece", root, java, report))
            .blockMacro(new PieceBlocks("answer", root, java, report)).blockMacro(new ProgramFiles(root, java, report));
    }

    /** The title of a page, and its text as HTML without the frame of the page. */
    record Printed(String title, String html) {}

    Printed page(Path source) {
        current = source;
        var document = asciidoctor.loadFile(source.toFile(), options("html5", false, Map.of("showtitle", "", "site", "")));
        var html = document.convert();
        reportBackticks(html);
        return new Printed(document.getDoctitle(), Diagrams.inTheColoursOfThePage(html));
    }

    /** Returns a listing for a manual, with the colours of those in the book. */
    String listing(String language, String code) {
        var block = "[source,%s,subs=specialchars]\n%s\n%s\n%2$s".formatted(language, "-".repeat(9), code);
        return listings.html(block, source -> asciidoctor.convert(source, options("html5", false, Map.of())));
    }

    /** Returns the HTML of a complete deck. Its text has the same line numbers as its source. */
    String deck(Path source, String text, Map<String, Object> attributes) {
        current = source;
        asciidoctor.unwrap(AsciidoctorJRuby.class).requireLibrary("asciidoctor-revealjs");
        var html = asciidoctor.load(text, options("revealjs", true, attributes)).convert();
        reportBackticks(html);
        return Diagrams.inTheColoursOfThePage(Glossary.withoutLinks(html));
    }

    /**
     * Writes the whole book into one file, and returns its document.
     *
     * @param backend {@code pdf} or {@code epub3}
     * @param drawn   runs after all diagrams are drawn, before the file is written
     */
    Document book(String backend, Path source, Map<String, Object> attributes, Path file, Runnable drawn) {
        current = source;
        asciidoctor.unwrap(AsciidoctorJRuby.class).requireLibrary("asciidoctor-" + backend);
        asciidoctor.getExtensionRegistry().treeprocessor(new PaperBlocks()).treeprocessor(new Treeprocessor() {
            @Override
            public Document process(Document document) {
                if (backend.equals(document.getAttribute("backend"))) {      // each piece is coloured as a document in HTML
                    drawn.run();
                }
                return document;
            }
        });
        var options = options(backend, true, attributes);
        options.setToFile(file.toAbsolutePath().toString());
        return asciidoctor.convertFile(source.toFile(), options, Document.class);
    }

    private void reportBackticks(String html) {
        for (var text : Backticks.in(html)) {
            problems.add(Sources.where(root, root.relativize(current), Backticks.inTheSource(text)),
                "a backtick shows in \"" + text + "\". Next to a letter or an apostrophe, code needs two: ``Raft``'s");
        }
    }

    private Options options(String backend, boolean standalone, Map<String, Object> more) {
        var attributes = Attributes.builder()
            .attribute(StandIns.ATTRIBUTE, "")
            .attribute("root", forwardSlashes(root))
            .attribute("imagesdir", forwardSlashes(work))
            .attribute("imagesoutdir", forwardSlashes(work))
            .attribute("diagram-cachedir", forwardSlashes(work.resolveSibling("diagram-cache")))
            .attribute("source-highlighter", "rouge")
            .attribute("rouge-css", "class")
            .attribute("attribute-missing", "warn")
            .attribute("figure-caption!", "")
            .attribute("table-caption!", "")
            .attribute("example-caption!", "")
            .attribute("experimental", "")
            .attribute("idprefix", "")
            .attribute("idseparator", "-")
            .attribute("sectanchors", "");
        cloneAddress.ifPresent(address -> attributes.attribute("repository", address));
        more.forEach(attributes::attribute);
        return Options.builder().backend(backend).safe(SafeMode.UNSAFE).standalone(standalone).mkDirs(true).sourcemap(true)
            .attributes(attributes.build()).build();
    }

    private void log(LogRecord record) {
        if (record.getSeverity().compareTo(Severity.WARN) >= 0) {
            problems.add(where(record), shortened(record.getMessage()));
        }
    }

    /** PlantUML's messages contain the diagram, and end with the error. */
    private static String shortened(String message) {
        var lines = message.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        return lines.size() < 4 ? String.join(" ", lines)
            : lines.get(0) + " ... " + String.join(" ", lines.subList(lines.size() - 3, lines.size()));
    }

    private String where(LogRecord record) {
        var cursor = record.getCursor();
        if (cursor == null) {
            return Sources.where(root, root.relativize(current), mentionedIn(record.getMessage()));
        }
        var file = cursor.getFile() == null ? current : Path.of(cursor.getFile()).toAbsolutePath().normalize();
        return (file.startsWith(root) ? root.relativize(file) : file) + ":" + cursor.getLineNumber();
    }

    /** Returns the part of a message that also occurs in the source: the name of an attribute or of a file. */
    private static String mentionedIn(String message) {
        var attribute = message.indexOf("missing attribute: ");
        return attribute < 0 ? message.substring(message.lastIndexOf('/') + 1) : "{" + message.substring(attribute + 19);
    }

    private static String forwardSlashes(Path path) {
        return path.toAbsolutePath().toString().replace('\\', '/');
    }

    @Override
    public void close() {
        asciidoctor.close();
    }
}
