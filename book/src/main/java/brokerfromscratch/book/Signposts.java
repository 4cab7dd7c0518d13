package brokerfromscratch.book;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asciidoctor.ast.Document;
import org.asciidoctor.ast.Section;
import org.asciidoctor.extension.Treeprocessor;
import org.yaml.snakeyaml.Yaml;

/**
 * Ends a page with a box that names the next stop on each of its routes, from {@code course.yaml}. The stops include what a
 * route offers after its end. The site gets the box from this extension, and the {@link Manuscript} appends {@link #after} to
 * its copy of a page.
 */
final class Signposts extends Treeprocessor {
    private static final String COURSE = "labs/tools/lab-command/src/main/resources/brokerfromscratch/lab/course/course.yaml";
    private static final Path BOOK = Path.of("book");
    private static final Path CHAPTERS = BOOK.resolve("chapters");
    /** A command that leads to a page. The group is a chapter's number or another page's name. */
    private static final Pattern OPENS_A_PAGE = Pattern.compile("(?:book|start) (.+)");

    private final Path root;

    Signposts(Path root) {
        this.root = root;
    }

    @Override
    public Document process(Document document) {
        var box = document.getAttribute("docfile") instanceof String file
            ? after(root.toAbsolutePath().relativize(Path.of(file))) : "";
        if (!box.isEmpty()) {
            var last = document.getBlocks().get(document.getBlocks().size() - 1);
            parseContent(last instanceof Section ? last : document, box.strip().lines().toList());
        }
        return document;
    }

    /** Returns the box as AsciiDoc. It is empty unless the page, which is relative to the repository, is on some route. */
    String after(Path page) {
        if (!page.startsWith(BOOK) || !Files.exists(root.resolve(COURSE))) {
            return "";
        }
        Map<?, ?> course = new Yaml().load(text(root.resolve(COURSE)));
        var ways = entries(course.get("routes")).flatMap(route -> Stream.concat(on(route, page), afterItsEnd(route, page)))
            .collect(Collectors.joining("\n\n"));
        return ways.isEmpty() ? "" : "\n\n.Where your route goes next\n****\n" + ways + "\n****\n";
    }

    /** Returns the numbers of a route's labs, and of its chapters without a lab. */
    private static List<String> stops(Map<?, ?> route) {
        Map<?, ?> before = route.get("chapters") instanceof Map<?, ?> chapters ? chapters : Map.of();
        return ((List<?>) route.get("labs")).stream().flatMap(lab -> Stream.<Object>of(before.get(lab), lab))
            .filter(Objects::nonNull).map(Object::toString).toList();
    }

    private Stream<String> on(Map<?, ?> route, Path page) {
        var stops = stops(route).stream().map(this::pageNamed).flatMap(Sources::withSequel).toList();
        if (!stops.contains(page)) {
            return Stream.empty();
        }
        var next = stops.indexOf(page) + 1;
        return Stream.of("*On %s*, %s".formatted(route.get("title"),
            next < stops.size() ? "go on with %s.".formatted(link(stops.get(next), page)) : finale(route, page)));
    }

    /** Names only the first offer, because each offered page names the one after it. */
    private String finale(Map<?, ?> route, Path page) {
        var next = entries(route.get("then")).findFirst().map(offer -> offer(offer, page));
        return "this was the last lab. In its finale, %s: `./lab %s`. After that, go on with %s.".formatted(route.get("shows"),
            route.get("end"), next.orElse("xref:../index.adoc#routes[another route]"));
    }

    private Stream<String> afterItsEnd(Map<?, ?> route, Path page) {
        return entries(route.get("then")).dropWhile(offer -> pageOf(offer).filter(page::equals).isEmpty()).skip(1).limit(1)
            .map(next -> "*After %s*, go on with %s.".formatted(route.get("title"), offer(next, page)));
    }

    private String offer(Map<?, ?> offer, Path from) {
        return pageOf(offer).map(page -> link(page, from))
            .orElseGet(() -> "%s: `./lab %s`".formatted(offer.get("purpose"), offer.get("command")));
    }

    private Optional<Path> pageOf(Map<?, ?> offer) {
        return Optional.of(OPENS_A_PAGE.matcher(offer.get("command").toString())).filter(Matcher::matches)
            .map(command -> pageNamed(command.group(1)));
    }

    private String link(Path page, Path from) {
        var title = text(root.resolve(page)).lines().filter(line -> line.startsWith("= ")).findFirst().orElseThrow();
        return "xref:%s[%s]".formatted(Sources.linkTo(page, from),
            title.substring(2).replaceFirst("^(\\d\\d) ", "chapter $1, "));
    }

    /** @param name a chapter's number, or the name of another page without its extension */
    private Path pageNamed(String name) {
        if (!name.matches("\\d\\d")) {
            return BOOK.resolve(name + ".adoc");
        }
        try (var files = Files.list(root.resolve(CHAPTERS))) {
            return files.map(file -> file.getFileName().toString()).filter(file -> file.matches(name + "-.*\\.adoc")).findFirst()
                .map(CHAPTERS::resolve)
                .orElseThrow(() -> new IOException(COURSE + " names chapter " + name + ", which does not exist"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Map<?, ?>> entries(Object listOrNull) {
        return listOrNull instanceof List<?> list ? list.stream().map(entry -> (Map<?, ?>) entry) : Stream.empty();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
