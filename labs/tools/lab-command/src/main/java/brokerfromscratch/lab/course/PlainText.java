package brokerfromscratch.lab.course;

import brokerfromscratch.lab.InlineMarkup;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.StandIns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the AsciiDoc of a chapter into plain text. It knows only what our chapters use, because Asciidoctor is most of the book's
 * download. For a picture, a recording, a challenge or a guided way, it names the command that shows it.
 */
final class PlainText {
    private static final Pattern ATTRIBUTE = Pattern.compile(":([a-z-]+): (.+)");
    private static final Pattern ANCHOR = Pattern.compile("\\[#([\\w-]+).*]|.*?\\[\\[([\\w-]+)]].*");
    private static final Pattern INCLUDE = Pattern.compile("include::\\{root}/([^\\[]+)\\[(?:tags?=([\\w-]+))?.*]");

    private final Path root;
    private final String book;
    private final Map<String, String> attributes = new HashMap<>();
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Integer> anchors = new HashMap<>();
    private final List<Integer> headings = new ArrayList<>();
    private boolean isInParagraph;
    private int item;                   // the number of the last item of a list

    /** @param book the command that opens this chapter in a browser */
    PlainText(Path root, String book) {
        this.root = root;
        this.book = book;
    }

    Chapter of(String asciidoc) {
        var source = asciidoc.lines().filter(line -> !line.matches("// (tag|end)::.*"))
            .flatMap(line -> line.matches("include::.*\\.adoc\\[.*") ? included(line).stream() : Stream.of(line)).iterator();
        while (source.hasNext()) {
            read(source.next(), source);
        }
        return new Chapter(lines.stream().map(String::stripTrailing).toList(), anchors, headings);
    }

    private void read(String line, Iterator<String> source) {
        var attribute = ATTRIBUTE.matcher(line);
        var anchor = ANCHOR.matcher(line);
        if (anchor.matches()) {
            anchors.put(anchor.group(anchor.group(1) == null ? 2 : 1), lines.size());
        }
        if (attribute.matches()) {
            attributes.put(attribute.group(1), attribute.group(2));
        } else if (line.startsWith("[start=")) {
            item = Integer.parseInt(line.replaceAll("\\D", "")) - 1;
        } else if (line.matches("=== The (code around|given code).*")) {
            block(List.of(line.substring(4).toUpperCase(Locale.ROOT)));     // it stays a part of its step
        } else if (line.matches("=+ .*")) {
            heading(withoutMarkup(line.replaceFirst("=+ ", "")));
        } else if (line.matches("\\[%collapsible\\.(hint|answer)]")) {
            var title = until("====", source).get(0).substring(1);
            until("====", source);
            block(List.of("[" + title + ": " + book + " shows it.]"));
        } else if (line.startsWith("piece::")) {
            block(List.of("[The stub is in your project, or in " + book + ".]"));
        } else if (line.startsWith("program::")) {
            block(List.of("[This code is in your project, or in " + book + ".]"));
        } else if (line.matches("\\[.*\\.guided.*]")) {
            until("=====", source);                         // its title
            until("=====", source);
            block(List.of("[The guided way, piece by piece: " + book + " shows it.]"));
        } else if (line.equals("----")) {
            block(until(line, source).stream().flatMap(each -> included(each).stream()).toList());
        } else if (line.equals("|===")) {
            block(until(line, source).stream().filter(row -> !row.isBlank())
                .map(row -> withoutMarkup(row).replaceFirst("^\\|", "").replaceAll(" *(?<!\\\\)\\|", " | ").strip()).toList());
        } else if (line.matches("(recording|challenge)::.*")) {
            block(List.of("[A " + line.split("::")[0] + ": play it in your browser, with " + book + ".]"));
        } else if (line.equals("....") || line.startsWith("image::")) {
            if (line.equals("....")) {
                until(line, source);                        // the source of a diagram
            }
            var description = line.contains("[\"") ? " " + line.split("\"")[1] + "." : "";
            block(List.of("[A picture: " + book + " shows it." + description + "]"));
        } else if (line.matches("|\\+|====|\\*{4}|\\[[^\\[].*]|//.*")) {
            endParagraph();
        } else {
            text(line);
        }
    }

    private void heading(String title) {
        endParagraph();
        headings.add(lines.size());
        lines.addAll(List.of(title, "=".repeat(title.length()), ""));
    }

    private void block(List<String> content) {
        endParagraph();
        content.forEach(line -> lines.add("  " + line));
        endParagraph();
    }

    private void text(String line) {
        var words = withoutMarkup(line);
        if (line.startsWith(". ") || line.startsWith("* ")) {
            lines.add("  " + (line.startsWith(".") ? ++item : "") + words);
        } else if (line.matches(".+?::( .*|$)")) {
            var parts = words.split("::(?: |$)", 2);
            lines.addAll(List.of("  " + parts[0], "      " + parts[1]));
        } else if (isInParagraph) {
            var last = lines.remove(lines.size() - 1);
            lines.add(last + (last.isBlank() ? "" : " ") + words.strip());
        } else {
            item = 0;
            lines.add(line.matches("\\.[^. ].*") ? words.substring(1) : words);      // a dot begins the title of a block
        }
        isInParagraph = true;
    }

    private void endParagraph() {
        isInParagraph = false;
        if (!lines.isEmpty() && !lines.get(lines.size() - 1).isEmpty()) {
            lines.add("");
        }
    }

    private static List<String> until(String delimiter, Iterator<String> source) {
        var content = new ArrayList<String>();
        for (var line = source.next(); !line.equals(delimiter) && source.hasNext(); line = source.next()) {
            content.add(line);
        }
        return content;
    }

    /** Returns the lines that a line includes, or else that line. */
    private List<String> included(String line) {
        var include = INCLUDE.matcher(withAttributes(line));
        if (!include.matches()) {
            return List.of(line);
        }
        var tag = include.group(2);
        var region = new ArrayList<String>();
        var isInside = tag == null;
        for (var each : StandIns.removedFrom(MarkedLayer.text(root.resolve(include.group(1)))).lines().toList()) {
            if (each.matches(" *(//|#) (tag|end|lesson[\\w-]*)::.*")) {
                isInside ^= each.contains("::" + tag + "[");
            } else if (isInside) {
                region.add(each);
            }
        }
        return String.join("\n", region).stripIndent().lines().toList();
    }

    private String withAttributes(String line) {
        var text = line;
        for (var attribute : attributes.entrySet()) {
            text = text.replace("{" + attribute.getKey() + "}", attribute.getValue());
        }
        return text;
    }

    private String withoutMarkup(String line) {
        return InlineMarkup.removeFrom(withAttributes(line)).replace('\u00b7', '-');
    }
}
