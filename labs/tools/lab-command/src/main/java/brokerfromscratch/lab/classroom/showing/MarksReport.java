package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.deciding.Version;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the instructor which marks a run has changed, and which files count only after a run of their own. */
public record MarksReport(Term term, Terminal terminal) {

    /** Prints every difference from the grade book as it was before this run, and returns the labs with one. */
    Set<String> tellChanges(Term before) {
        var changed = new TreeSet<String>();
        var keys = new TreeSet<Integer>();
        Stream.of(before, term).forEach(each -> each.book().people().forEach(person -> keys.add(person.key())));
        for (var key : keys) {
            var was = before.nameIfKnown(key);
            var now = term.nameIfKnown(key);
            if (was.isPresent() && now.isPresent()
                    && !Names.exact(before.people().get(key).name()).equals(Names.exact(term.people().get(key).name()))) {
                terminal.tell("renamed", "%s is now %s, with the same marks", was.get(), now.get());
            }
            for (var lab : before.labs()) {
                var old = was.flatMap(name -> before.counted(name, lab));
                var mark = now.flatMap(name -> term.counted(name, lab));
                if (!inWords(old).equals(inWords(mark))) {
                    terminal.tell("changed", "%s, %s: from %s to %s", now.or(() -> was).orElseThrow(), lab, inWords(old),
                        inWords(mark));
                }
                if (!inWords(old).equals(inWords(mark)) || !old.map(Term.Row::correction)
                        .equals(mark.map(Term.Row::correction))) {
                    changed.add(lab);
                }
            }
        }
        return changed;
    }

    private static String inWords(Optional<Term.Row> mark) {
        return mark.map(row -> row.result() + row.optional().filter(points -> points.value().signum() > 0)
            .map(points -> " (" + points.value() + " optional)").orElse("")).orElse("missing");
    }

    /**
     * Lists the files of other labs. Those that already count in their own lab are only counted.
     *
     * @param command returns the command that grades the same folder with these options
     */
    public static void tellOtherFiles(List<Submission> others, CourseLab graded, Book book, UnaryOperator<String> command,
            Terminal terminal) {
        var known = book.labs().values().stream().flatMap(lab -> lab.versions().stream()).map(Version::grade)
            .filter(Grade::isForItsLab).map(grade -> List.of(grade.week(), grade.origin().signed(), grade.origin().time()))
            .collect(Collectors.toSet());
        others.stream().collect(Collectors.groupingBy(each -> each.madeFor().orElse(""), TreeMap::new, Collectors.toList()))
            .forEach((lab, files) -> {
                var uncounted = files.stream()
                    .filter(each -> !known.contains(List.of(lab, each.sheet().name(), each.sheet().time()))).toList();
                uncounted.forEach(each -> terminal.tell("other lab", "%s (%s) doesn't count in lab %s: %s", each.file(),
                    each.who(), graded.lab(), lab.isEmpty() ? each.rejection() : "it was made for lab " + lab));
                if (uncounted.isEmpty()) {
                    terminal.tell("set aside", "%d that count in lab %s", files.size(), lab);
                } else if (!lab.isEmpty()) {
                    var isHomework = lab.compareTo(graded.lab()) > 0 && files.stream().anyMatch(each -> each.rejection() == null);
                    terminal.tell("", "To count that in lab %s: %s", lab, command.apply("--lab " + lab));
                    terminal.tell("", "To count it in lab %s, %s.", graded.lab(), isHomework ? "add --homework"
                        : "ask for a file made for that lab, or give the points in " + Corrections.FILE);
                }
            });
    }

    /** Names the labs that own the same tasks, and those in which a file of this run would earn more as homework. */
    public void tellOtherLabs(List<Grade> run, UnaryOperator<String> command) {
        var origins = run.stream().map(Grade::origin).collect(Collectors.toSet());
        var sent = term.book().labs().values().stream().flatMap(lab -> lab.versions().stream())
            .filter(version -> origins.contains(version.grade().origin())).toList();
        for (var lab : term.labs()) {
            var tasks = term.tasksCountedIn(lab);
            var earlier = term.labs().stream()
                .filter(other -> !other.equals(lab) && tasks.stream().anyMatch(task -> other.startsWith(task.lab()))).toList();
            if (!earlier.isEmpty()) {
                terminal.tell("overlap", "%s keeps its marks, which include the tasks of %s.", lab,
                    String.join(" and ", earlier));
                terminal.tell("", "The totals count each task once. To take them out of %s, grade it again with --tasks.", lab);
            }
            var later = sent.stream().filter(each -> each.grade().week().compareTo(lab.substring(0, 2)) > 0).toList();
            if (tellHomework(lab, later) && !later.stream().allMatch(each -> each.grade().lab().equals(lab))) {
                terminal.tell("", "To credit the homework: %s", command.apply("--lab " + lab.substring(0, 2) + " --homework"));
            }
        }
    }

    private boolean tellHomework(String lab, List<Version> later) {
        var rules = term.book().labs().get(lab).rules();
        var owned = term.tasksCountedIn(lab).stream().map(TaskResult::id).toList();
        var lines = new LinkedHashSet<List<String>>();
        for (var version : later) {
            var solved = version.grade().tasks().stream().filter(task -> task.isSolved() && owned.contains(task.id())).count();
            for (var key : version.people()) {
                var name = term.nameOf(key);
                var mark = term.counted(name, lab);
                var points = version.grade().lab().equals(lab) && owned.isEmpty() ? version.grade().rank() : solved;
                if (points > mark.map(row -> row.grade().rank()).orElse(0) && points > 0
                        && mark.map(Term.Row::correction).isEmpty()) {
                    var partners = term.namesOf(rules.newPartners(key, version));
                    lines.add(partners.isEmpty() ? List.of("homework", "%s, %s: %s earns %d".formatted(name, lab,
                        version.grade().origin().file(), points)) : List.of("partner",
                            ("%s, %s: %s doesn't count, because %s had "
                        + "handed in that lab without them. To give points, use %s").formatted(name, lab,
                        version.grade().origin().file(), String.join(" and ", partners), Corrections.FILE)));
                }
            }
        }
        lines.forEach(line -> terminal.tell(line.getFirst(), "%s", line.getLast()));
        return lines.stream().anyMatch(line -> line.getFirst().equals("homework"));
    }
}
