package brokerfromscratch.lab.check;

import brokerfromscratch.lab.InlineMarkup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The requirements in a lab's README.adoc by name. They are list items that begin with an anchor: {@code . [[must-NAME]]text}.
 */
final class Requirements {
    private static final Pattern ANCHOR = Pattern.compile("\\[\\[must-([a-z0-9-]+)]]");
    private static final Pattern FOLD = Pattern.compile("(?ms)^\\[%collapsible\\.rules]$.*?^====$.*?^====$");

    private final Path readme;

    Requirements(Path readme) {
        this.readme = readme;
    }

    /** Returns the requirement as a sentence, {@code You must ...}, or empty if it does not exist. */
    Optional<String> text(String name) {
        return words(name).map(words -> "You must " + words + ".");
    }

    /** Returns the names of all requirements in the order of the page. */
    List<String> names() {
        return lines().stream().flatMap(line -> ANCHOR.matcher(line).results()).map(found -> found.group(1)).toList();
    }

    /** Returns the requirement as the page lists it. */
    Optional<String> words(String name) {
        var anchor = "[[must-" + name + "]]";
        var lines = lines();
        for (int i = 0; !name.isEmpty() && i < lines.size(); i++) {
            var at = lines.get(i).indexOf(anchor);
            if (at >= 0) {
                return Optional.of(plain(lines.get(i).substring(at + anchor.length()) + continued(lines, i + 1)));
            }
        }
        return Optional.empty();
    }

    /** Returns true if the page folds this requirement away, so that the reader can work it out. */
    boolean isFolded(String name) {
        return FOLD.matcher(String.join("\n", lines())).results()
            .anyMatch(fold -> fold.group().contains("[[must-" + name + "]]"));
    }

    /** A list item ends before an empty line, the next item, or the end of its fold. */
    private static String continued(List<String> lines, int from) {
        var text = new StringBuilder();
        for (var line : lines.subList(from, lines.size())) {
            if (line.isBlank() || line.matches("[*.+\\[].*|====")) {
                break;
            }
            text.append(' ').append(line.strip());
        }
        return text.toString();
    }

    private static String plain(String item) {
        return InlineMarkup.removeFrom(item.strip().replaceAll("[;.,]$", "")).replace('\u00a0', ' ')
            .replaceFirst("(?i)^you must ", "");
    }

    private List<String> lines() {
        try {
            return Files.exists(readme) ? Files.readAllLines(readme) : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }
}
