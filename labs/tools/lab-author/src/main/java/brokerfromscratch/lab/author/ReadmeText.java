package brokerfromscratch.lab.author;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.StandIns;
import brokerfromscratch.lab.steps.LabFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates a lab's README.adoc from its chapter: the steps alone, in order, for readers who have the lab open in an IDE. Links
 * lead to the same places as in the chapter, and included files are copied into the text, so that it can be read without
 * Asciidoctor.
 */
final class ReadmeText {
    private static final Pattern ATTRIBUTE = Pattern.compile("(?m)^:([a-z-]+): (.+)$");
    private static final Pattern COMMENT = Pattern.compile("// (tag|end)::[\\w-]+\\[]");
    private static final Pattern INCLUDE = Pattern.compile("include::([^\\[]+)\\[(?:tag=([\\w-]+))?.*]");
    private static final Pattern LINK = Pattern.compile("(xref:|link:|image::)([^\\[\\s]+)\\[");
    private static final Pattern ANCHOR = Pattern.compile("<<([a-z][a-z0-9-]*)(?:,([^>]*))?>>");

    private final LabPlaces places;
    private final String chapter;
    private final Map<String, String> attributes = new HashMap<>();

    private ReadmeText(LabPlaces places) {
        this.places = places;
        this.chapter = StandIns.removedFrom(MarkedLayer.text(places.chapter()));
        attributes.put("root", "../..");
        ATTRIBUTE.matcher(chapter).results().forEach(found -> attributes.put(found.group(1), found.group(2)));
    }

    static String of(LabPlaces places) {
        var readme = new ReadmeText(places);
        var text = new StringBuilder(readme.beginning());
        for (var step : places.lab().steps()) {
            text.append('\n').append(readme.step(step)).append('\n');
        }
        return text.toString();
    }

    private String beginning() {
        var lab = places.lab();
        return """
            // Generated from book/chapters/%1$s.adoc by `lab author starters %2$s`. Change the chapter, not this file.
            = Lab %2$s: %3$s

            %4$s.

            These are the steps. The chapter xref:../../book/chapters/%1$s.adoc[%2$s %3$s] has the same steps, \
            together with the ideas
            behind them.

            ----
            ./lab book %2$s       opens the chapter in your browser
            ./lab start %2$s      shows which file to open
            ./lab watch %2$s      checks your code whenever you save
            ./lab hint %2$s       helps when you are stuck
            ./lab moment %2$s     lets a Kafka client use your code
            ----
            """.formatted(lab.folder(), lab.lab(), lab.title(), lab.learn().substring(0, 1).toUpperCase(Locale.ROOT)
                + lab.learn().substring(1));
    }

    /** The region {@code step-N} of the chapter, which can have several parts. */
    private String step(LabFile.Step step) {
        var begin = "// tag::step-%d[]\n".formatted(step.number());
        var end = "// end::step-%d[]\n".formatted(step.number());
        var from = chapter.indexOf(begin);
        var to = chapter.indexOf(end, from + 1);
        if (from < 0 || to < 0) {
            throw new LabException("%s has no region for step %d: put it between %s and %s".formatted(
                places.inRepository(places.chapter()), step.number(), begin.strip(), end.strip()));
        }
        var lines = new ArrayList<String>();
        for (; from >= 0 && to >= 0; from = chapter.indexOf(begin, to), to = chapter.indexOf(end, from + 1)) {
            chapter.substring(from + begin.length(), to).lines().filter(line -> !COMMENT.matcher(line).matches())
                .forEach(line -> lines.addAll(adapted(line)));
            lines.add("");
        }
        return String.join("\n", lines).strip().replaceFirst("(?m)^=== Step", "== Step");
    }

    private List<String> adapted(String written) {
        var line = written;
        for (var attribute : attributes.entrySet()) {
            line = line.replace("{" + attribute.getKey() + "}", attribute.getValue());
        }
        var include = INCLUDE.matcher(line);
        if (include.matches()) {
            return included(places.chapter().resolveSibling(include.group(1)).normalize(), include.group(2));
        }
        var linked = LINK.matcher(line).replaceAll(link -> Matcher.quoteReplacement(link(link)));
        return List.of(ANCHOR.matcher(linked).replaceAll(anchor -> Matcher.quoteReplacement(anchor(anchor))));
    }

    private String link(MatchResult link) {
        var isPicture = link.group(1).startsWith("image");
        if (link.group(2).contains("://") || link.group(2).startsWith("#")) {
            return link.group();
        }
        var folder = isPicture ? places.repository().root().resolve("book/pictures") : places.chapter().getParent();
        var target = places.course().home().relativize(folder.resolve(link.group(2)).normalize());
        return link.group(1) + target.toString().replace('\\', '/') + "[";
    }

    /** An anchor outside of the steps is in the chapter. */
    private String anchor(MatchResult anchor) {
        var isHere = anchor.group(1).matches("step-\\d+|must-.*");
        return isHere ? anchor.group() : "xref:../../book/chapters/%s.adoc#%s[%s]".formatted(places.lab().folder(),
            anchor.group(1), anchor.group(2) == null ? anchor.group(1) : anchor.group(2));
    }

    private List<String> included(Path file, String tag) {
        if (!Files.isRegularFile(file)) {
            throw new LabException("%s includes %s, which does not exist".formatted(places.inRepository(places.chapter()), file));
        }
        var lines = MarkedLayer.text(file).lines().toList();
        var first = tag == null ? 0 : indexOf("tag::" + tag + "[]", lines) + 1;
        var end = tag == null ? lines.size() : indexOf("end::" + tag + "[]", lines);
        return lines.subList(first, end).stream().filter(line -> !line.strip().matches("(//|#) (tag|end|lesson(-member)?)::.*"))
            .collect(Collectors.joining("\n")).stripIndent().lines().toList();
    }

    private static int indexOf(String mark, List<String> lines) {
        for (int index = 0; index < lines.size(); index++) {
            if (lines.get(index).contains(mark)) {
                return index;
            }
        }
        throw new LabException("there is no " + mark);
    }
}
