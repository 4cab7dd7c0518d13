package brokerfromscratch.lab.classroom;

import static brokerfromscratch.lab.classroom.TableEscapes.each;
import static brokerfromscratch.lab.classroom.TableEscapes.html;

import brokerfromscratch.lab.LocalPaths;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes a page for each person, which can be handed back.
 *
 * <p><b>Invariant:</b> a page shows nothing of anybody but a partner. So it has no notes about copies, and if different files
 * have the same name in them, each gets a page of its own. It names no path on the instructor's computer, either.
 */
final class Feedback {
    static final String FOLDER = "feedback";
    static final String PREFIX = "feedback-";
    private static final String CHECKS = "Each check that passes earns one point. Points for stretch steps are optional. "
        + "The moment is part of the core and counts once all core steps are green.";

    private static final String TASKS = "each solved task earns one core point. A task that the course filled in earns none, "
        + "even if it was changed, until it is reopened with <code>./lab start --stub</code>.";

    private final Term term;
    private final Map<String, String> files = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    Feedback(Term term) {
        this.term = term;
        term.everybody().forEach(person -> files.put(person, newFile(person)));
    }

    /** Returns how the points come about, as HTML. */
    String rules() {
        var byTasks = term.labs().stream().filter(lab -> !term.tasksCountedIn(lab).isEmpty()).map(lab -> lab.substring(0, 2))
            .toList();
        return byTasks.isEmpty() ? CHECKS : "In %s, %s%s".formatted(Course.inWords(byTasks), TASKS,
            byTasks.size() == term.labs().size() ? "" : " In the other labs, the checks count. " + CHECKS);
    }

    /** Returns its path from the folder of the tables. */
    String pageOf(String person) {
        return FOLDER + "/" + files.get(person);
    }

    /** Returns an unused file name. It differs from the others in more than case, and has accents only if the system allows. */
    private String newFile(String name) {
        var stem = PREFIX + TextFiles.forFileName(name);
        try {
            Path.of(stem);
        } catch (InvalidPathException e) {
            stem = stem.replaceAll("\\P{ASCII}", "_");
        }
        var file = stem + ".html";
        for (int more = 2; !taken.add(file.toLowerCase(Locale.ROOT)); more++) {
            file = stem + "_" + more + ".html";
        }
        return file;
    }

    /**
     * Replaces all pages, because a new roster can change whose page a file is.
     *
     * @param hidden the folders that no page may name, besides those of the submissions
     */
    void writeTo(OutputFiles out, List<Path> hidden) throws IOException {
        var ofSubmissions = term.rows().stream().map(row -> row.grade().origin().folder());
        var paths = new PathFilter(Stream.concat(LocalPaths.spellings(hidden), ofSubmissions).toList());
        var pages = new TreeMap<String, String>();
        for (var person : term.everybody()) {
            pages.put(pageOf(person), page(person, paths));
        }
        for (var row : term.rows().stream().filter(Term.Row::isUncertain).toList()) {
            pages.put(FOLDER + "/" + newFile(row.grade().lab() + " " + row.grade().origin().file()),
                TableEscapes.page("Feedback for " + row.name(), heading(row.grade().lab()) + section(row, paths)));
        }
        // First, because an old name may differ from a new one only in case, and then be the same file.
        for (var old : out.feedbackPages()) {
            if (!pages.containsKey(old)) {
                out.delete(old);
            }
        }
        for (var page : pages.entrySet()) {
            out.write(page.getKey(), page.getValue());
        }
    }

    private String page(String person, PathFilter paths) throws IOException {
        var rows = term.rowsOf(person);
        var labs = Stream.concat(term.labs().stream(), rows.stream().map(row -> row.grade().lab())).distinct().toList();
        var total = rows.stream().anyMatch(Term.Row::isUncertain) ? "" : total(person);
        return TableEscapes.page("Feedback for " + person, "<p>" + total + rules() + "</p>\n" + each(labs, lab -> heading(lab)
            + term.counted(person, lab).filter(row -> !row.grade().origin().equals(Grade.Origin.NONE))
                .map(row -> !row.isUncertain() ? section(row, paths)
                    : "<p>Several files have your name. Each has its own page.</p>\n")
                .orElse("<p>Nothing was handed in.</p>\n")));
    }

    private String total(String person) {
        var core = term.sum(person, Grade::core);
        var optional = term.sum(person, Grade::optional);
        var isPartial = term.labs().stream().flatMap(lab -> term.counted(person, lab).stream()).map(Term.Row::grade)
            .anyMatch(grade -> grade.countsTasks() && grade.state() != Grade.State.BY_TASKS);
        return (isPartial ? "<b>Some of your tasks couldn't be judged, so this total isn't final.</b> " : "")
            + "You have <b>%s</b> core points (%d %%)%s. ".formatted(core.inWords(), core.percent(),
            optional.maxPoints() == 0 ? "" : ", and " + optional.inWords() + " optional points");
    }

    private static String heading(String lab) {
        return "<h2>" + (lab.isEmpty() ? "Without a lab" : "Lab " + html(lab)) + "</h2>\n";
    }

    private static String section(Term.Row row, PathFilter paths) {
        var grade = row.grade();
        var steps = each(GradeTable.steps(List.of(row)), step -> "<tr><th scope=\"row\">%s</th>%s<td>%s</td></tr>\n"
            .formatted(GradeTable.title(step) + (grade.stretch().contains(step) ? "<small>optional</small>" : ""),
                TableEscapes.cell(grade.scores().get(step)), html(grade.scores().get(step).title())));
        var remarks = Stream.concat(grade.failures().stream(), grade.notes().stream()).map(paths).toList();
        return "<p><b>%s</b><small>%s</small></p>\n<table class=\"steps\">\n%s</table>\n<ul>\n%s</ul>\n".formatted(
            grade.total().isEmpty() ? grade.result() : grade.inParts(),
            html(grade.origin().file()), steps, each(remarks, remark -> "<li>" + html(remark) + "</li>\n"))
            + TaskTable.ofPerson(grade, paths);
    }
}
