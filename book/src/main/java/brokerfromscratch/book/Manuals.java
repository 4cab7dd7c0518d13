package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The manuals, as their page of contents lists them. Only a file on that page becomes a page of the site, so the build needs no
 * Git, and never reads a learner's notes. The PDF and the EPUB have neither that page nor the manuals.
 */
record Manuals(List<Group> groups) {
    static final Path CONTENTS = Path.of("book", "manuals.adoc");

    private static final Pattern ENTRY = Pattern.compile("link:([^\\[#]+\\.(?:md|adoc))\\[(.+?)]::.*");

    /** A section of the page of contents. */
    record Group(String title, List<Manual> manuals) {}

    /**
     * @param source relative to the repository
     * @param name   the text of its link in the contents, which the sidebar shows, too
     */
    record Manual(Path source, String name) {
        String target() {
            return "manuals/" + Sources.slashes(source).replaceFirst("\\.\\w+$", ".html");
        }
    }

    static Manuals read(Path root) throws IOException {
        var groups = new ArrayList<Group>();
        for (var line : Files.readAllLines(root.resolve(CONTENTS))) {
            var entry = ENTRY.matcher(line);
            if (line.startsWith("== ")) {
                groups.add(new Group(line.substring("== ".length()), new ArrayList<>()));
            } else if (entry.matches() && !groups.isEmpty()) {
                var source = CONTENTS.resolveSibling(entry.group(1)).normalize();
                groups.get(groups.size() - 1).manuals().add(new Manual(source, entry.group(2)));
            }
        }
        return new Manuals(groups.stream().filter(group -> !group.manuals().isEmpty()).toList());
    }

    List<Manual> all() {
        return groups.stream().flatMap(group -> group.manuals().stream()).toList();
    }

    static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }
}
