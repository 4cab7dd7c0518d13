package brokerfromscratch.lab.classroom.showing;

import static brokerfromscratch.lab.classroom.showing.TableEscapes.each;
import static brokerfromscratch.lab.classroom.showing.TableEscapes.html;
import static brokerfromscratch.lab.classroom.showing.TableEscapes.message;

import brokerfromscratch.lab.LocalPaths;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.deciding.LabRecord;
import brokerfromscratch.lab.classroom.running.Grade;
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
 * <p><b>Invariant:</b> a page shows nothing of anybody but a partner, so it has no notes about copies. It names no path on the
 * instructor's computer, either.
 */
public final class Feedback {
    public static final String FOLDER = "feedback";
    static final String PREFIX = "feedback-";
    private static final String CHECKS = "Each check that passes earns one point. Points for stretch steps are optional. "
        + "The moment is part of the core and counts once all core steps are green.";

    private static final String TASKS = "each solved task earns one core point. A task that the course filled in earns none, "
        + "even if it was changed, until it is reopened with <code>./lab start --stub</code>.";

    private final Term term;
    private final PathFilter paths;
    private final Map<String, String> files = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    /** @param hidden the folders that no page may name, besides those of the submissions */
    Feedback(Term term, List<Path> hidden) {
        this.term = term;
        var ofSubmissions = term.rows().stream().map(row -> row.grade().origin().folder());
        paths = new PathFilter(Stream.concat(LocalPaths.spellings(hidden), ofSubmissions).toList());
        term.everybody().forEach(person -> files.put(person, newFile(person)));
    }

    /** Returns how the points come about, as HTML. */
    String rules() {
        var byTasks = term.labs().stream().filter(lab -> !term.tasksCountedIn(lab).isEmpty()).map(LabRecord::numberOf)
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

    /** Replaces all pages, because a new roster can change whose page a file is. */
    void writeTo(OutputFiles out) throws IOException {
        var pages = new TreeMap<String, String>();
        for (var person : term.everybody()) {
            pages.put(pageOf(person), TableEscapes.page("Feedback for " + person,
                "<p>" + total(person) + rules() + "</p>\n" + each(term.labs(), lab -> section(person, lab)) + strays(person)));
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

    private String total(String person) {
        var core = term.core(person);
        var optional = term.optional(person);
        var isPartial = term.marksOf(person).stream().anyMatch(row -> row.grade().countsTasks() && !row.entry().isFinal());
        return (isPartial ? "<b>Some of your tasks couldn't be judged, so this total isn't final.</b> " : "")
            + "You have <b>%s</b> core points (%d %%)%s. ".formatted(core.inWords(), core.percent(),
            optional.max() == 0 ? "" : ", and " + optional.inWords() + " optional points");
    }

    /** Returns the part of a person's page that is about one lab. */
    String section(String person, String lab) {
        var mark = term.counted(person, lab);
        var correction = mark.flatMap(row -> row.entry().correction()).map(it ->
            "<p>Your instructor has set this mark to <b>%s</b>. %s</p>\n".formatted(it.total().inWords(), html(it.remark())));
        return "<h2>Lab " + html(lab) + "</h2>\n" + correction.orElse("")
            + mark.filter(row -> !row.grade().origin().equals(Grade.Origin.NONE)).map(this::results)
                .orElse(correction.isPresent() ? "" : "<p>No file of yours counts in this lab.</p>\n");
    }

    private String strays(String person) {
        return each(term.marksOf(person).stream().filter(row -> !row.grade().hasLab()).toList(),
            row -> "<h2>Without a lab</h2>\n" + results(row));
    }

    private String results(Row row) {
        var grade = row.grade();
        var steps = each(GradeTable.steps(List.of(row)), step -> "<tr><th scope=\"row\">%s</th>%s<td>%s</td></tr>\n"
            .formatted(GradeTable.title(step) + (grade.stretch().contains(step) ? "<small>optional</small>" : ""),
                TableEscapes.cell(grade.scores().get(step).asPoints()), message(grade.scores().get(step).title())));
        var remarks = Stream.concat(grade.failures().stream(), grade.allNotes().stream()).map(paths).toList();
        return "<p><b>%s</b><small>%s</small></p>\n<table class=\"steps\">\n%s</table>\n<ul>\n%s</ul>\n".formatted(
            (row.entry().isCorrected() ? "Before that: " : "")
                + (grade.total().isEmpty() ? grade.state().inWords() : grade.inParts()),
            html(grade.origin().file()), steps, each(remarks, remark -> "<li>" + message(remark) + "</li>\n"))
            + TaskTable.ofPerson(grade, paths);
    }
}
