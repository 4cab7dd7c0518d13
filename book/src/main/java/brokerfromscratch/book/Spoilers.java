package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the causes of the incidents out of the search, because a player searches for their names and symptoms.
 *
 * @param incidents their names
 */
record Spoilers(List<String> incidents) {
    private static final Path FOLDER = Path.of("labs", "tools", "incidents");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([a-z]+) \\| (?:easy|medium|hard) \\|");
    private static final Pattern PARAGRAPH = Pattern.compile("(?s)<p>.*?</p>");

    static Spoilers read(Path root) throws IOException {
        var table = Files.readString(root.resolve(FOLDER).resolve("README.md"));
        return new Spoilers(ROW.matcher(table).results().map(row -> row.group(1)).toList());
    }

    /**
     * Leaves only the title of the instructors' page. A chapter loses each paragraph that names an incident, because it stands
     * where the chapter teaches that incident's cause.
     */
    Page removedFrom(Page page) {
        if (page.source().equals(FOLDER.resolve("INSTRUCTORS.md"))) {
            return page.withHtml("");
        }
        return !page.source().startsWith(Path.of("book", "chapters")) ? page : page.withHtml(PARAGRAPH.matcher(page.html())
            .replaceAll(paragraph -> namesAnIncident(paragraph.group()) ? "" : Matcher.quoteReplacement(paragraph.group())));
    }

    private boolean namesAnIncident(String html) {
        return incidents.stream()
            .anyMatch(name -> html.contains("<code>" + name + "</code>") || html.contains("lab incident " + name));
    }
}
