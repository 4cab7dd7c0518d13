package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the files and folders of the repository that pages link to. The site has a copy of each file, and a page for each
 * folder. Paths are relative to the repository, and the returned addresses to the site.
 */
final class LinkedFiles {
    /** The learner may change or delete these files, and a site must not publish them. */
    private static final Pattern OF_THE_LEARNER = Pattern.compile("labs/\\d[^/]*/src/main(/.*)?");
    /** What builds and editors make. A Markdown file is either a manual or somebody's notes. */
    private static final Pattern NOT_LISTED = Pattern.compile("\\..*|target|node_modules|__pycache__|.*\\.(iml|md)");

    private final Path root;
    private final Map<String, Path> copies = new LinkedHashMap<>();
    private final Map<Path, Page> folders = new LinkedHashMap<>();

    LinkedFiles(Path root) {
        this.root = root;
    }

    static boolean isOfTheLearner(Path file) {
        return OF_THE_LEARNER.matcher(Sources.slashes(file)).matches();
    }

    /** Browsers show a {@code .txt} file, but download a {@code .java} file. */
    String file(Path file) {
        return copy(file, file.toString().endsWith(".png") ? "" : ".txt");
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
        return folders.computeIfAbsent(folder, this::pageOf).target();
    }

    /** Lists all files below the folder on one page, because a Java source is six folders deep. */
    private Page pageOf(Path folder) {
        var name = Sources.slashes(folder);
        var page = new Page(folder, addressOf(folder) + "/index.html", name, "");
        var html = new StringBuilder("<h1 class=\"folder\">" + Html.escaped(name) + "</h1>\n");
        var byFolder = filesIn(folder).collect(Collectors.groupingBy(file -> Sources.slashes(folder.relativize(file.getParent())),
            TreeMap::new, Collectors.toList()));
        byFolder.forEach((inner, files) -> html
            .append(inner.isEmpty() ? "" : "<h3 class=\"folder\">" + Html.escaped(inner) + "</h3>\n")
            .append(files.stream().map(file -> item(page, file))
                .collect(Collectors.joining("", "<ul class=\"files\">\n", "</ul>\n"))));
        return page.withHtml(html.toString());
    }

    private String item(Page page, Path file) {
        return "<li><a href=\"%s\">%s</a></li>\n"
            .formatted(Html.escaped(page.toRoot() + file(file)), Html.escaped(file.getFileName().toString()));
    }

    private Stream<Path> filesIn(Path path) {
        var file = root.resolve(path).toFile();
        return file.isFile() ? Stream.of(path) : Stream.ofNullable(file.list()).flatMap(Stream::of).sorted()
            .filter(NOT_LISTED.asMatchPredicate().negate()).map(path::resolve).filter(child -> !isOfTheLearner(child))
            .flatMap(this::filesIn);
    }

    List<Page> folderPages() {
        return List.copyOf(folders.values());
    }

    void copyTo(Path site) throws IOException {
        for (var copy : copies.entrySet()) {
            var file = site.resolve(copy.getKey());
            Files.createDirectories(file.getParent());
            Files.copy(root.resolve(copy.getValue()), file);
        }
    }
}
