package brokerfromscratch.book;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.owasp.encoder.Encode;

/**
 * Collects the files and folders of the repository that pages link to. Each of them gets a page, and a linked file also a
 * copy. Paths are relative to the repository, and the returned addresses to the site.
 */
final class LinkedFiles {
    /** The learner may change or delete these files, and a site must not publish them. */
    private static final Pattern OF_THE_LEARNER = Pattern.compile("labs/\\d[^/]*/src/main(/.*)?");
    /** What builds and editors make. A Markdown file is either a manual or somebody's notes. */
    private static final Pattern NOT_LISTED = Pattern.compile("\\..*|target|node_modules|__pycache__|.*\\.(iml|md)");
    /** No page invites the reader to browse these, so a folder's page only names them, unless another page links to one. */
    private static final Pattern ONLY_NAMED =
        Pattern.compile("(labs/tools|slides|solutions/[^/]+/(src/test|answers|pieces))/.*|.*/(go\\.sum|package-lock\\.json)");

    private final Path root;
    private final Map<String, Path> copies = new LinkedHashMap<>();
    private final Map<Path, CodeFile> shown = new LinkedHashMap<>();
    private final Set<Path> folders = new LinkedHashSet<>();
    /** Parsing a file is slow, so it happens once, whichever thread needs it first. An empty value means that it's not text. */
    private final Map<Path, Optional<CodeFile>> parsed;

    LinkedFiles(Path root) {
        this(root, new ConcurrentHashMap<>());
    }

    private LinkedFiles(Path root, Map<Path, Optional<CodeFile>> parsed) {
        this.root = root;
        this.parsed = parsed;
    }

    /** Returns an empty collection for another thread. The two share only the files that they have parsed. */
    LinkedFiles forAnotherThread() {
        return new LinkedFiles(root, parsed);
    }

    static boolean isOfTheLearner(Path file) {
        return OF_THE_LEARNER.matcher(Sources.slashes(file)).matches();
    }

    /** Returns the address of a file's page, or of its copy if it is not text. */
    String file(Path file) {
        if (show(file).isEmpty()) {
            return picture(file);
        }
        plainText(file);
        return addressOf(file) + ".html";
    }

    /** Returns the anchor of a method in the page of a file, if it has that method. */
    Optional<String> anchorOf(Path file, String method) {
        return show(file).flatMap(code -> code.anchorOf(method));
    }

    /** Gives a file a page, unless it is not text. */
    private Optional<CodeFile> show(Path file) {
        var code = parsed.computeIfAbsent(file, this::parse);
        code.ifPresent(text -> shown.put(file, text));
        return code;
    }

    private Optional<CodeFile> parse(Path file) {
        try {
            return Optional.of(CodeFile.read(root.resolve(file)));
        } catch (CharacterCodingException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Browsers show a {@code .txt} file, but download a {@code .java} file. */
    String plainText(Path file) {
        return copy(file, ".txt");
    }

    String picture(Path file) {
        return copy(file, "");
    }

    private String copy(Path file, String extension) {
        var address = addressOf(file) + extension;
        copies.put(address, file);
        return address;
    }

    /** Web servers leave out hidden folders, such as {@code .github}. */
    private static String addressOf(Path path) {
        return ("files/" + Sources.slashes(path)).replace("/.", "/dot-");
    }

    String folder(Path folder) {
        if (folders.add(folder)) {
            filesIn(folder).filter(file -> !ONLY_NAMED.matcher(Sources.slashes(file)).matches()).forEach(this::show);
        }
        return addressOf(folder) + "/index.html";
    }

    /** Lists all files below the folder on one page, because a Java source is six folders deep. */
    private Page pageOf(Path folder) {
        var name = Sources.slashes(folder);
        var page = new Page(folder, addressOf(folder) + "/index.html", name, "");
        var html = new StringBuilder("<h1 class=\"folder\">" + Encode.forHtml(name) + "</h1>\n");
        if (!filesIn(folder).allMatch(shown::containsKey)) {
            html.append("<p>The files without a link are only in the repository.</p>\n");
        }
        var byFolder = filesIn(folder).collect(Collectors.groupingBy(file -> Sources.slashes(folder.relativize(file.getParent())),
            TreeMap::new, Collectors.toList()));
        byFolder.forEach((inner, files) -> html
            .append(inner.isEmpty() ? "" : "<h3 class=\"folder\">" + Encode.forHtml(inner) + "</h3>\n")
            .append(files.stream().map(file -> item(page, file))
                .collect(Collectors.joining("", "<ul class=\"files\">\n", "</ul>\n"))));
        return page.withHtml(html.toString());
    }

    private String item(Page page, Path file) {
        var name = file.getFileName().toString();
        return "<li>" + (shown.containsKey(file) ? link(page, addressOf(file) + ".html", name) : Encode.forHtml(name))
            + "</li>\n";
    }

    private static String link(Page from, String address, String text) {
        return "<a href=\"%s\">%s</a>".formatted(Encode.forHtml(from.toRoot() + address), Encode.forHtml(text));
    }

    private Stream<Path> filesIn(Path path) {
        var file = root.resolve(path).toFile();
        return file.isFile() ? Stream.of(path) : Stream.ofNullable(file.list()).flatMap(Stream::of).sorted()
            .filter(NOT_LISTED.asMatchPredicate().negate()).map(path::resolve).filter(child -> !isOfTheLearner(child))
            .flatMap(this::filesIn);
    }

    List<Page> folderPages() {
        return folders.stream().map(this::pageOf).toList();
    }

    /** @param highlighted returns the HTML of a listing, given its language and its code */
    List<Page> filePages(BinaryOperator<String> highlighted) {
        return shown.entrySet().stream().map(file -> filePage(file.getKey(), file.getValue(), highlighted)).toList();
    }

    private Page filePage(Path file, CodeFile code, BinaryOperator<String> highlighted) {
        var page = new Page(file, addressOf(file) + ".html", code.name(), "");
        var path = Sources.slashes(file);
        var place = folders.stream().filter(file::startsWith).findFirst()
            .map(folder -> " · " + link(page, folder(folder), "Its folder")).orElse("");
        var copy = copies.containsKey(addressOf(file) + ".txt") ? " · " + link(page, plainText(file), "Plain text") : "";
        return page.withHtml("<h1 class=\"folder\">%s</h1>\n<p class=\"path\">%s</p>\n%s".formatted(Encode.forHtml(code.name()),
            Encode.forHtml(path) + place + copy, code.html(new CodeLines(text -> highlighted.apply(code.language(), text)))));
    }

    void copyTo(Path site) throws IOException {
        for (var copy : copies.entrySet()) {
            var file = site.resolve(copy.getKey());
            Files.createDirectories(file.getParent());
            Files.copy(root.resolve(copy.getValue()), file);
        }
    }
}
