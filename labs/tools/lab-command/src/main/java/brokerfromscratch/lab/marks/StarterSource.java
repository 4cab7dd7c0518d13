package brokerfromscratch.lab.marks;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns a finished source into its starter: each lesson at the end of a method becomes one line that throws, each member of
 * a lesson is removed, and so are all marks. Everything else stays as it is: fields, signatures, Javadoc, imports. Only a class
 * that the learner writes completely has no imports that its starter does not need. In a manifest, a lesson becomes a comment.
 */
final class StarterSource {
    static final int WIDEST_LINE = 130;
    private static final Pattern SIMPLE_NAME = Pattern.compile("import .*\\b(\\w+);");
    private static final String IMPORT = "import static minibroker.runtime.TodoError.todo;";
    /** A callout of the book's listings: {@code // <1>}. */
    private static final Pattern CALLOUT = Pattern.compile("\\s*(//|#) <\\d+>( <\\d+>)*$");

    private final MarkedSource source;
    private final List<LessonRegion> lessons;
    private final List<String> out = new ArrayList<>();

    private StarterSource(MarkedSource source, List<LessonRegion> lessons) {
        this.source = source;
        this.lessons = lessons;
    }

    /** The starter's text; every line ends with a line feed. */
    static String of(MarkedSource source) {
        return of(source, Set.of());
    }

    /** What the starter becomes when these steps are done, as we would do them; the others are todos. */
    static String of(MarkedSource source, Set<Integer> done) {
        var lessons = source.regions().stream().filter(region -> !done.contains(region.step())).toList();
        var starter = new StarterSource(source, lessons);
        starter.copyAllButLessons();
        if (source.isJava() && lessons.stream().anyMatch(region -> !region.isWholeMembers())) {
            starter.importTodo();
        }
        if (source.isYours() && !lessons.isEmpty()) {
            starter.removeUnusedImports();
        }
        return String.join("\n", starter.out) + "\n";
    }

    private void copyAllButLessons() {
        var regions = lessons.iterator();
        var next = regions.hasNext() ? regions.next() : null;
        var seam = false;
        for (int line = 1; line <= source.lines().size(); line++) {
            if (next != null && line == next.firstLine()) {
                if (!next.isWholeMembers()) {
                    out.add(todoLine(next));
                }
                seam = next.isWholeMembers();
                line = next.lastLine();
                next = regions.hasNext() ? regions.next() : null;
            } else if (!source.isMark(line)) {
                copy(CALLOUT.matcher(source.lines().get(line - 1)).replaceFirst(""), seam);
                seam = false;
            }
        }
    }

    /** Removes one of the two blank lines around a removed member. */
    private void copy(String line, boolean atSeam) {
        var before = out.isEmpty() ? "" : out.get(out.size() - 1).strip();
        if (atSeam && before.isEmpty() && !out.isEmpty() && (line.isBlank() || line.strip().equals("}"))) {
            out.remove(out.size() - 1);
        } else if (atSeam && before.endsWith("{") && line.isBlank()) {
            return;
        }
        out.add(line);
    }

    private String todoLine(LessonRegion region) {
        var form = source.isJava() ? "%sthrow todo(\"Lab %s, step %d: %s\");" : "%s# TODO Lab %s, step %d: %s";
        var line = form.formatted(indentation(region), source.lab().lab(), region.step(), region.todo().replace("\\", "\\\\"));
        if (line.length() > WIDEST_LINE) {
            throw source.wrong(region.firstLine() - 1, "the todo is %d characters too long for one line of the starter",
                    line.length() - WIDEST_LINE);
        }
        return line;
    }

    private static String indentation(LessonRegion region) {
        var first = region.text().lines().filter(line -> !line.isBlank()).findFirst().orElseThrow();
        return first.substring(0, MarkedSource.indentation(first));
    }

    /** Adds the import of {@code todo} to the static imports, which are sorted, or before the other imports. */
    private void importTodo() {
        if (out.contains(IMPORT)) {
            return;
        }
        var statics = indexesOf("import static ");
        if (statics.isEmpty()) {
            importBeforeOthers();
            return;
        }
        var at = statics.stream().filter(index -> out.get(index).compareTo(IMPORT) > 0).findFirst()
                .orElse(statics.get(statics.size() - 1) + 1);
        out.add(at, IMPORT);
    }

    private void importBeforeOthers() {
        var imports = indexesOf("import ");
        var at = imports.isEmpty() ? indexesOf("package ").get(0) + 1 : imports.get(0);
        out.addAll(at, imports.isEmpty() ? List.of("", IMPORT) : List.of(IMPORT, ""));
    }

    private void removeUnusedImports() {
        var code = out.stream().filter(line -> !line.startsWith("import ")).collect(Collectors.joining("\n"));
        out.removeIf(line -> {
            var imported = SIMPLE_NAME.matcher(line);
            return imported.matches() && !Pattern.compile("\\b" + imported.group(1) + "\\b").matcher(code).find();
        });
        for (int index = out.size() - 1; index > 0; index--) {
            if (out.get(index).isEmpty() && out.get(index - 1).isEmpty()) {
                out.remove(index);
            }
        }
    }

    private List<Integer> indexesOf(String beginning) {
        var indexes = new ArrayList<Integer>();
        for (int index = 0; index < out.size(); index++) {
            if (out.get(index).startsWith(beginning)) {
                indexes.add(index);
            }
        }
        return indexes;
    }
}
