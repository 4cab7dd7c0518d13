package brokerfromscratch.book;

import brokerfromscratch.lab.marks.StandIns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The source files of the pages, in reading order. */
record Sources(Path root, Course course) {
    /** The title of the pages that follow the part on production. They have no lab, so they belong to none of its parts. */
    static final String ENDING = "Your application in production";
    static final Path OUTLINE = Path.of("book", "outline.adoc");
    static final Path COMPARISON = Path.of("book", "own-broker-compared.adoc");
    static final Path ON_KUBERNETES = Path.of("book", "own-broker-on-kubernetes.adoc");
    static final Path KUBERNETES_LAB = Path.of("book", "chapters", "26-kubernetes.adoc");
    static final Path PRODUCTION_CLUSTER = Path.of("book", "production-cluster.adoc");
    /** The pages that follow the small broker's last chapter. Most also have a place in volume 2. */
    static final List<Subject> AFTER_THE_EXAM = List.of(
        new Subject("beside Kafka", COMPARISON),
        new Subject("stream processing", Path.of("book", "chapters", "12-word-count.adoc")),
        new Subject("windows and joins", Path.of("book", "chapters", "23-tables-and-windows.adoc")),
        new Subject("high availability", Path.of("book", "chapters", "19-high-availability.adoc")),
        new Subject("Kubernetes", ON_KUBERNETES),
        new Subject("the Kubernetes lab", KUBERNETES_LAB),
        new Subject("a production cluster", PRODUCTION_CLUSTER));

    private static final List<String> FIRST_PAGES = List.of("index.adoc", "preface.adoc", "playground.adoc");
    private static final List<String> ENDING_PAGES = List.of("take-it-to-work.adoc", "streams-in-production.adoc");
    /** Background, exercises, help at work, teaching, and then the references. */
    private static final List<String> BACK_PAGES = List.of("when-to-use-kafka.adoc", "why-kafka-is-fast.adoc",
        "then-and-now.adoc", "word-count-in-three-terminals.adoc", "one-hour-in-jshell.adoc", "connect.adoc",
        "topic-worksheet.adoc", "errors.adoc", "runbooks.adoc", "learning-with-an-assistant.adoc", "teaching.adoc",
        "mistakes-and-questions.adoc", "grading.adoc", "jshell.adoc", "protocol.adoc", "further-reading.adoc", "glossary.adoc");

    record Subject(String name, Path page) {}

    /** A link from the end of a page to the one before or after it. */
    record Neighbour(String label, Path page) {}

    static Sources of(Path root) throws IOException {
        return new Sources(root, Course.read(root.resolve(OUTLINE)));
    }

    /** Returns all pages of the book, relative to the repository. The {@link Manuals} are not among them. */
    List<Path> pages() throws IOException {
        var pages = new ArrayList<>(existing(FIRST_PAGES));
        pages.add(OUTLINE);
        pages.addAll(beforeYouStart());
        for (var part : course.parts()) {
            pagesOf(part).filter(this::isPage).forEach(pages::add);
            if (part.leadsToTheEnding()) {
                pages.addAll(ending());
            }
        }
        pages.addAll(appendices());
        return pages;
    }

    /** Returns the next page, or one for each volume if they continue differently. */
    List<Neighbour> after(Path page) throws IOException {
        return neighbours(page, 1, page.equals(volume1().getLast()) ? "Volume 1 ends here. Volume 2 begins with" : "Next");
    }

    /** Returns the previous page, or one for each volume if they arrive from different ones. */
    List<Neighbour> before(Path page) throws IOException {
        var beginsVolume2 = neighbour(pages(), page, -1).filter(volume1().getLast()::equals).isPresent();
        return neighbours(page, -1, beginsVolume2 ? "Before, at the end of volume 1" : "Before");
    }

    private List<Neighbour> neighbours(Path page, int distance, String label) throws IOException {
        var inVolume1 = neighbour(volume1(), page, distance);
        var inTheBook = neighbour(pages(), page, distance);
        if (isInBothVolumes(page) && !inVolume1.equals(inTheBook)) {
            return List.of(new Neighbour(label + " in volume 1", inVolume1.orElseThrow()),
                new Neighbour(label + " in volume 2", inTheBook.orElseThrow()));
        }
        return inVolume1.or(() -> inTheBook).map(other -> new Neighbour(label, other)).stream().toList();
    }

    private static Optional<Path> neighbour(List<Path> order, Path page, int distance) {
        var at = order.indexOf(page) + distance;
        return order.contains(page) && at >= 0 && at < order.size() ? Optional.of(order.get(at)) : Optional.empty();
    }

    private List<Path> volume1() {
        return course.parts().stream().filter(Course.Part::buildsTheSmallBroker).flatMap(Sources::withSharedChapters)
            .filter(this::isPage).toList();
    }

    private boolean isPage(Path source) {
        return Files.exists(root.resolve(source)) && pageFor(source).equals(source);
    }

    static boolean isInBothVolumes(Path chapter) {
        return !List.of(COMPARISON, ON_KUBERNETES).contains(chapter)
            && AFTER_THE_EXAM.stream().map(Subject::page).anyMatch(chapter::equals);
    }

    /** Like {@link #pagesOf}, but the small broker's part also gets the chapters that it shares with volume 2. */
    static Stream<Path> withSharedChapters(Course.Part part) {
        return pagesOf(part).filter(page -> !page.equals(COMPARISON))
            .flatMap(page -> page.equals(ON_KUBERNETES) ? AFTER_THE_EXAM.stream().map(Subject::page) : Stream.of(page));
    }

    /** Returns the pages that a part can have, whether their files exist or not. */
    static Stream<Path> pagesOf(Course.Part part) {
        var chapters = part.chapters().stream().flatMap(Sources::chapterAndLab).flatMap(Sources::withSequel);
        var last = part.buildsTheSmallBroker() ? Stream.of(COMPARISON, ON_KUBERNETES, part.questions(), ProgramFiles.PAGE)
            : Stream.of(part.questions());
        return Stream.of(Stream.of(part.opening()), chapters, last).flatMap(pages -> pages);
    }

    /** Returns the page that continues a chapter, in both volumes and on every route. */
    static Optional<Path> sequelOf(Path chapter) {
        return chapter.equals(KUBERNETES_LAB) ? Optional.of(PRODUCTION_CLUSTER) : Optional.empty();
    }

    static Stream<Path> withSequel(Path chapter) {
        return Stream.concat(Stream.of(chapter), sequelOf(chapter).stream());
    }

    static Stream<Path> chapterAndLab(Course.Chapter chapter) {
        return Stream.of(Path.of("book", "chapters", chapter.folder() + ".adoc"),
            Path.of("labs", chapter.folder(), "README.adoc"));
    }

    /**
     * Returns the page for a source that a link names. The README.adoc of a lab has no page, because it is generated from
     * the lab's chapter, which has the same steps with the same anchors.
     */
    Path pageFor(Path source) {
        if (!source.startsWith("labs")) {
            return source;
        }
        return course.chapters().stream().map(chapter -> chapterAndLab(chapter).toList())
            .filter(pages -> pages.get(1).equals(source) && Files.exists(root.resolve(source).resolveSibling("lab.yaml")))
            .map(pages -> pages.get(0)).findFirst().orElse(source);
    }

    /** Returns how long the lab of a chapter takes, if it has one. For the small broker, that is task by task. */
    Optional<String> minutesOfLab(Course.Chapter chapter) {
        try {
            var yaml = LabSteps.yaml(root, chapter.folder());
            var key = yaml.startsWith(root.resolve(LabSteps.OWN_BROKER)) ? "taskMinutes: " : "minutes: ";
            return !Files.exists(yaml) ? Optional.empty() : Files.readAllLines(yaml).stream()
                .filter(line -> line.startsWith(key)).map(line -> line.substring(key.length())).findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String titleOf(Path page) {
        try (var lines = Files.lines(root.resolve(page))) {
            return lines.filter(line -> line.startsWith("= ")).findFirst().map(line -> line.substring("= ".length()))
                .orElse(slashes(page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Path> beforeYouStart() throws IOException {
        return adocs("book/before-you-start");
    }

    List<Path> ending() {
        return existing(ENDING_PAGES);
    }

    /** Returns the pages at the back. One that {@code BACK_PAGES} doesn't name comes first. */
    List<Path> appendices() throws IOException {
        var pages = new ArrayList<>(adocs("book"));
        Stream.of(FIRST_PAGES, ENDING_PAGES, List.of("README.adoc", "outline.adoc", "manuals.adoc")).map(this::existing)
            .forEach(pages::removeAll);
        pages.removeAll(List.of(COMPARISON, ON_KUBERNETES, PRODUCTION_CLUSTER, ProgramFiles.PAGE));
        pages.sort(Comparator.comparing(page -> BACK_PAGES.indexOf(page.getFileName().toString())));
        return pages;
    }

    private List<Path> existing(List<String> names) {
        return names.stream().map(Path.of("book")::resolve).filter(page -> Files.exists(root.resolve(page))).toList();
    }

    List<MovedPage> movedPages() throws IOException {
        var moved = new ArrayList<MovedPage>();
        for (var folder : List.of("book", "book/before-you-start")) {
            allAdocs(folder).forEach(file -> MovedPage.at(root, file).ifPresent(moved::add));
        }
        return moved;
    }

    private List<Path> adocs(String folder) throws IOException {
        return allAdocs(folder).stream().filter(file -> MovedPage.at(root, file).isEmpty()).toList();
    }

    private List<Path> allAdocs(String folder) throws IOException {
        if (!Files.isDirectory(root.resolve(folder))) {
            return List.of();
        }
        try (var files = Files.list(root.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(".adoc")).sorted().map(root::relativize).toList();
        }
    }

    /** Returns the path of a page in the site: without {@code book/}, and {@code labs/02-segments.html} for a lab. */
    static String target(Path source) {
        var path = slashes(source).replaceFirst("\\.adoc$", ".html").replaceFirst("^book/", "");
        return path.replaceFirst("^labs/([^/]+)/README\\.html$", "labs/$1.html");
    }

    /** Returns the page and the first line with this text. The text of an included file has no line number. */
    static String where(Path root, Path page, String mentioned) {
        try {
            var lines = Files.readAllLines(root.resolve(page));
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).contains(mentioned)) {
                    return slashes(page) + ":" + (i + 1);
                }
            }
            return slashes(page);
        } catch (IOException e) {
            return slashes(page);
        }
    }

    /** Tries each of these texts until the page has one. */
    static String where(Path root, Path page, List<String> mentioned) {
        return mentioned.stream().map(text -> where(root, page, text)).filter(place -> !place.equals(slashes(page)))
            .findFirst().orElse(slashes(page));
    }

    /** Replaces the first line that matches with an include of this file. */
    static String withInclude(String text, Pattern line, Path file) {
        return line.matcher(text).replaceFirst(Matcher.quoteReplacement("include::" + slashes(file.toAbsolutePath()) + "[]"));
    }

    /** Returns a page as its author wrote it, without the generated {@link StandIns}. */
    static String written(Path file) throws IOException {
        return StandIns.removedFrom(Files.readString(file));
    }

    /** Returns the address by which a page links a file. Both are relative to the repository. */
    static String linkTo(Path file, Path page) {
        return slashes(page.getParent().relativize(file));
    }

    static String slashes(Path path) {
        return path.toString().replace('\\', '/');
    }
}
