package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.classroom.common.Names;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Correction;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.deciding.Homework;
import brokerfromscratch.lab.classroom.deciding.LabRecord;
import brokerfromscratch.lab.classroom.deciding.WaitingFile;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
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
                if (!inWords(old).equals(inWords(mark)) || !correctionIn(old).equals(correctionIn(mark))) {
                    changed.add(lab);
                }
            }
        }
        return changed;
    }

    private static Optional<Correction> correctionIn(Optional<Row> mark) {
        return mark.flatMap(row -> row.entry().correction());
    }

    private static String inWords(Optional<Row> mark) {
        return mark.filter(row -> !row.entry().isWaiting()).map(row -> row.result() + row.entry().optional()
            .filter(points -> points.value().signum() > 0).map(points -> " (" + points.value() + " optional)").orElse(""))
            .orElse("missing");
    }

    /**
     * Lists the files of other labs. Those that already count in their own lab are only counted.
     *
     * @param command returns the command that grades the same folder with these options
     */
    public static void tellOtherFiles(List<Submission> others, CourseLab graded, Book book, UnaryOperator<String> command,
            Terminal terminal) {
        others.stream().collect(Collectors.groupingBy(each -> each.madeFor().orElse(""), TreeMap::new, Collectors.toList()))
            .forEach((lab, files) -> {
                var uncounted = files.stream()
                    .filter(each -> !book.hasGraded(lab, each.sheet().name(), each.sheet().time())).toList();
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

    /**
     * Names the files for a lab that came with another lab's, and don't count yet.
     *
     * @param graded  the folder or file of this run
     * @param command returns the command that grades a folder or file with some options
     */
    public void tellWaiting(String lab, String graded, BinaryOperator<String> command) {
        var bySource = term.book().waitingFor(lab).stream()
            .collect(Collectors.groupingBy(WaitingFile::source, TreeMap::new, Collectors.toList()));
        bySource.forEach((source, files) -> {
            files.forEach(file -> terminal.tell("waiting", "%s: %s (%s) came with another lab's files, and doesn't count yet",
                lab, file.origin().file(), file.origin().name()));
            if (source.equals(graded)) {
                terminal.tell("", "That is no longer in %s. Ask for it again, or give the points in %s.", source,
                    Corrections.FILE);
            } else {
                terminal.tell("", "To count that: %s", command.apply(source, "--lab " + LabRecord.numberOf(lab)));
            }
        });
    }

    /** Names a project that earns points for our answers, and has no record of whether {@code lab} filled them in. */
    public void tellIfUnrecorded(Submission sent, Grade grade) {
        var lab = grade.lab();
        var earnsForOurs = grade.tasks().stream().filter(TaskResult::hasOurCode).map(TaskResult::id)
            .anyMatch(id -> term.tasksCountedIn(lab).stream().anyMatch(counted -> counted.id().equals(id)));
        if (earnsForOurs && sent.work().record().given().isEmpty()) {
            terminal.tell("no record", "%s, %s: nothing records which tasks we filled in, so every answer that passes counts.",
                sent.who(), lab);
            terminal.tell("", "If they skipped tasks with ./lab start, give their points in %s.", Corrections.FILE);
        }
    }

    /** Names the labs that own the same tasks, and those in which a file of this run would earn more as homework. */
    public void tellOtherLabs(List<Grade> run, UnaryOperator<String> command) {
        var origins = run.stream().map(Grade::origin).collect(Collectors.toSet());
        var sent = term.book().versions().filter(version -> origins.contains(version.grade().origin())).toList();
        for (var lab : term.labs()) {
            tellOverlap(lab);
            var homework = Homework.among(sent, lab, term.results());
            homework.stream().map(each -> line(each, lab)).distinct()
                .forEach(line -> terminal.tell(line.about, "%s", line.text));
            if (homework.stream().anyMatch(each -> each.newPartners().isEmpty() && !each.file().lab().equals(lab))) {
                terminal.tell("", "To credit the homework: %s",
                    command.apply("--lab " + LabRecord.numberOf(lab) + " --homework"));
            }
        }
    }

    private void tellOverlap(String lab) {
        var inside = term.results().totals().labsInside(lab);
        if (!inside.isEmpty()) {
            terminal.tell("overlap", "%s keeps its marks, which include the tasks of %s.", lab, String.join(" and ", inside));
            terminal.tell("", "The totals count each task once. To take them out of %s, grade it again with --tasks.", lab);
        }
    }

    private record Line(String about, String text) {}

    private Line line(Homework homework, String lab) {
        var file = "%s, %s: %s".formatted(term.nameOf(homework.person()), lab, homework.file().origin().file());
        if (homework.newPartners().isEmpty()) {
            return new Line("homework", file + " earns " + homework.points());
        }
        return new Line("partner", "%s doesn't count, because %s had handed in that lab without them. To give points, use %s"
            .formatted(file, String.join(" and ", term.namesOf(homework.newPartners())), Corrections.FILE));
    }
}
