package brokerfromscratch.book;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page of the site.
 *
 * @param source the file or folder that it shows, relative to the repository
 * @param target the HTML file, relative to the site, with forward slashes
 * @param title  the line at its top
 * @param html   its text; links still lead to where the sources are
 */
record Page(Path source, String target, String title, String html) {
    /** The rows of a manual's tables do not count, because only the site has anchors for them. */
    private static final Pattern ID = Pattern.compile("<(?!tr )[a-z][a-z0-9]*\\b[^<>]*?\\sid=\"([^\"]+)\"");
    private static final Pattern HEADING =
        Pattern.compile("(?s)<h([2-4])\\b[^>]*? id=\"([^\"]+)\"[^>]*>(?:<a class=\"anchor\"[^>]*></a>)?(.*?)</h\\1>");
    private static final Pattern TASK = Pattern.compile(
        "<div id=\"([^\"]+)\" class=\"sidebarblock your-turn\">\\s*<div class=\"content\">\\s*<div class=\"title\">(.*?)</div>");

    /** A heading in the page, with its position in the HTML. */
    record Section(int level, String id, String titleHtml, int start, int end) {
        String title() {
            return Html.text(titleHtml);
        }
    }

    /** The relative path from this page to the site's root: {@code ""} or {@code "../"}. */
    String toRoot() {
        return "../".repeat((int) target.chars().filter(c -> c == '/').count());
    }

    Set<String> anchors() {
        return ID.matcher(html).results().map(id -> id.group(1)).collect(Collectors.toSet());
    }

    List<Section> sections() {
        return HEADING.matcher(html).results()
            .map(h -> new Section(Integer.parseInt(h.group(1)), h.group(2), h.group(3), h.start(), h.end()))
            .toList();
    }

    /** Returns the titles of the boxes "Your turn", as headings below those of their steps. */
    List<Section> tasks() {
        return TASK.matcher(html).results().map(box -> new Section(3, box.group(1), box.group(2), box.start(), box.end()))
            .toList();
    }

    List<Section> sectionsAndTasks() {
        return Stream.concat(sections().stream(), tasks().stream()).sorted(Comparator.comparing(Section::start)).toList();
    }

    Page withHtml(String other) {
        return new Page(source, target, title, other);
    }
}
