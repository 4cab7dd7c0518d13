package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.classroom.RandomTerm.HandIn;
import brokerfromscratch.lab.classroom.RandomTerm.Student;
import brokerfromscratch.lab.tasks.TaskResult;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The manual's five sentences on marks, as a model that knows who made each file. It reads no name and no grade book. */
final class FiveSentences {
    private final RandomTerm term;
    private final TreeMap<Integer, Lab> labs = new TreeMap<>();
    private final Map<List<Object>, Integer> corrections = new HashMap<>();         // by student and lab

    /**
     * @param after   the lab after which its tasks begin, or -1
     * @param week    whose teams it has
     * @param signers of each file that it has seen
     */
    record Lab(int after, int week, boolean homework, Map<HandIn, List<Student>> signers) {}

    FiveSentences(RandomTerm term) {
        this.term = term;
    }

    Set<Integer> labs() {
        return labs.keySet();
    }

    /** Returns false if the command must refuse, because no file is for this lab. */
    boolean grade(int number, Collection<HandIn> folder, Boolean homeworkOrNull, int week) {
        var old = labs.getOrDefault(number, new Lab(Objects.requireNonNullElse(labs.lowerKey(number), -1), week, false,
            Map.of()));
        var homework = Objects.requireNonNullElse(homeworkOrNull, old.homework);
        var wanted = folder.stream().filter(file -> file.lab() == number || homework && file.lab() > number).toList();
        if (wanted.isEmpty() && (homeworkOrNull == null || !labs.containsKey(number))) {
            return false;
        }
        var lab = new Lab(old.after, old.week, homework, new HashMap<>());
        labs.put(number, lab);
        Stream.concat(old.signers.keySet().stream(), wanted.stream()).forEach(file -> lab.signers.put(file, signers(file, week)));
        return true;
    }

    private List<Student> signers(HandIn file, int today) {
        var week = labs.containsKey(file.lab()) ? labs.get(file.lab()).week : today;
        return term.kind != RandomTerm.Kind.TEAMS ? file.people()
            : term.enrolled(week).stream().filter(student -> student.teams().get(week).equals(file.team())).toList();
    }

    /** Call this before a run. What it returns takes that run back. */
    Runnable undoing(int number) {
        var before = labs.get(number);
        return () -> labs.compute(number, (_, now) -> before == null ? null : new Lab(before.after, before.week, before.homework,
            before.signers.keySet().stream().collect(Collectors.toMap(file -> file, now.signers::get))));
    }

    void correct(Student student, int lab, int points) {
        corrections.put(List.of(student, lab), points);
    }

    int maxPoints(int lab) {
        return (int) Instructor.TASKS.stream().filter(task -> owns(lab, task)).count();
    }

    private boolean owns(int lab, TaskResult task) {
        return labs.get(lab).after < RandomTerm.labOf(task) && RandomTerm.labOf(task) <= lab;
    }

    Optional<Integer> mark(Student student, int number) {
        var lab = labs.get(number);
        return Optional.ofNullable(corrections.get(List.of(student, number))).or(() -> filesOf(student, lab)
            .filter(file -> file.lab() == number || lab.homework && !hasNewPartner(student, file, number))
            .map(file -> (int) IntStream.range(0, file.states().size())
                .filter(i -> owns(number, Instructor.TASKS.get(i)) && file.states().get(i) == TaskResult.State.SOLVED).count())
            .max(Integer::compare));
    }

    private static Stream<HandIn> filesOf(Student student, Lab lab) {
        return lab.signers.keySet().stream().filter(file -> lab.signers.get(file).contains(student));
    }

    private boolean hasNewPartner(Student student, HandIn later, int number) {
        var lab = labs.get(number);
        return filesOf(student, lab).filter(file -> file == later || number < file.lab() && file.lab() < later.lab())
            .flatMap(file -> lab.signers.get(file).stream()).anyMatch(partner -> {
                var theirs = filesOf(partner, lab).filter(file -> file.lab() == number).map(lab.signers::get).toList();
                return !theirs.isEmpty() && theirs.stream().noneMatch(people -> people.contains(student));
            });
    }
}
