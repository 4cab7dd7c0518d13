package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.RandomTerm.HandIn;
import brokerfromscratch.lab.classroom.RandomTerm.Kind;
import brokerfromscratch.lab.classroom.RandomTerm.Layout;
import brokerfromscratch.lab.classroom.RandomTerm.Student;
import brokerfromscratch.lab.classroom.RandomTerm.Twist;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Dseed=N} replays one term, and {@code -Dterms=N} plays that many. */
@DisplayName("In a random term")
@Tag("long")
class RandomTermsTest {
    private static final String BY_HAND = "77.50";

    private final Map<Integer, Set<HandIn>> counting = new TreeMap<>();     // by lab, from 0
    private final Set<List<Object>> corrected = new HashSet<>();            // a student and a lab
    private final List<String> commands = new ArrayList<>();
    private RandomTerm term;
    private Campus campus;
    private Instructor instructor;
    private int week;

    static LongStream seeds() {
        var replayed = Long.getLong("seed");
        return replayed != null ? LongStream.of(replayed) : LongStream.range(0, Long.getLong("terms", 12));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @DisplayName("the terminal, the tables, the pages and the platform have the true marks after each command")
    void trueMarks(long seed, @TempDir Path folder) throws Exception {
        term = new RandomTerm(seed, Instructor.TASKS.stream().map(TaskResult::id).toList());
        campus = new Campus(term);
        instructor = new Instructor(folder);
        try {
            play();
        } catch (AssertionError e) {
            throw new AssertionError("-Dseed=%d, %s, after %s:%n%s".formatted(seed, term.setting, commands, e.getMessage()), e);
        }
    }

    private void play() throws Exception {
        var isAtTheEnd = term.setting.layout() == Layout.ONE_FOLDER_AT_THE_END;
        collect(file -> isAtTheEnd);
        for (week = 0; week < RandomTerm.WEEKS; week++) {
            Predicate<HandIn> inTime = file -> file.week() == week && (isAtTheEnd || !file.isLate());
            Predicate<HandIn> late = file -> file.week() == week - 1 && !isAtTheEnd && file.isLate();
            collect(inTime.or(late));
            grade(week, inTime, false);
            correctByHand();
            grade(week - 1, late, false);
            if (term.setting.has(Twist.HOMEWORK) && (!isAtTheEnd || week == RandomTerm.WEEKS - 1)) {
                creditHomework(file -> isAtTheEnd || inTime.or(late).test(file));
            }
        }
    }

    private void creditHomework(Predicate<HandIn> isNew) throws Exception {
        for (var lab : IntStream.range(0, week).boxed().toList()) {
            var later = isNew.and(file -> file.week() > lab);
            for (var folder : term.handIns.stream().filter(later).map(this::folderOf).distinct().toList()) {
                grade(lab, later.and(file -> folderOf(file).equals(folder)), true);
            }
        }
    }

    private void collect(Predicate<HandIn> which) throws IOException {
        for (var file : term.handIns.stream().filter(which).toList()) {
            instructor.collect(folderOf(file) + "/" + campus.fileName(file), campus.signature(file), file.number(),
                file.answers().values().stream().map(RandomTerm.Answer::state).toList());
        }
    }

    private String folderOf(HandIn file) {
        return term.setting.layout() != Layout.WEEKLY_FOLDERS ? "all" : (file.isLate() ? "late-" : "week-") + file.week();
    }

    private void correctByHand() {
        if (term.setting.has(Twist.BY_HAND) && campus.hasGrades()) {
            var student = term.students.get(term.choose(term.students.size()));
            var lab = term.choose(week + 1);
            campus.enter(student, lab, BY_HAND);
            corrected.add(List.of(student, lab));
        }
    }

    /** Grades the folder with these files, imports the marks, and compares everything with the truth. */
    private void grade(int lab, Predicate<HandIn> which, boolean isHomework) throws Exception {
        var files = term.handIns.stream().filter(which).toList();
        if (files.isEmpty()) {
            return;
        }
        var options = new ArrayList<>(List.of("--lab=" + (31 + lab)));
        options.addAll(isHomework ? List.of("--tasks", "--homework")
            : term.setting.has(Twist.NO_OPTION) ? List.of() : List.of("--tasks"));
        commands.add("week " + (week + 1) + ": " + folderOf(files.get(0)) + " " + String.join(" ", options));
        // This week's teams would replace those of an earlier lab, but an import needs a fresh export.
        if (campus.hasGrades() || lab == week && term.setting.kind() != Kind.NO_ROSTER) {
            options.add(instructor.roster(campus.roster(week, lab)));
        }
        var before = term.students.stream().collect(Collectors.toMap(student -> student, student -> points(student, lab)));
        var isKnown = counting.containsKey(lab);
        counting.computeIfAbsent(lab, any -> new HashSet<>()).addAll(files);
        var printed = instructor.grade(folderOf(files.get(0)), options.toArray(String[]::new));
        campus.importFrom(instructor.out(), folder(lab), lab);
        compareTotalsAndPages();
        compareTables();
        comparePlatform(lab);
        compareTerminal(printed, lab, student -> isKnown && !before.get(student).equals(points(student, lab)));
    }

    private Optional<List<String>> earned(Student student, int lab) {
        return counting.getOrDefault(lab, Set.of()).stream().filter(file -> file.people().contains(student))
            .map(file -> file.earnedBy(student, lab)).max(Comparator.comparing(List::size));
    }

    /** Returns an empty text if nothing counts. */
    private String points(Student student, int lab) {
        return earned(student, lab).map(tasks -> String.valueOf(tasks.size())).orElse("");
    }

    private static List<TaskResult> tasksOf(int lab) {
        return Instructor.TASKS.stream().filter(task -> RandomTerm.weekOf(task.id()) == lab).toList();
    }

    private static String folder(int lab) {
        return Instructor.LABS.get(lab).folder();
    }

    /** Returns the name that the outputs must have: that in the last roster with this student, or else the typed one. */
    private String shown(Student student) {
        var name = student.names().get(week);
        return switch (term.setting.kind()) {
            case NO_ROSTER -> campus.typed(student, week);
            case CANVAS -> name.replaceFirst("(.*) (.*)", "$2, $1")
                + (term.hasNamesake(student) ? " (" + student.id() + ")" : "");
            case LIST, TEAMS, MOODLE, WORKSHEET -> name + (term.hasNamesake(student) ? " (" + student.address() + ")" : "");
        };
    }

    private void compareTotalsAndPages() throws IOException {
        var rows = instructor.table(GradeTable.TOTALS).stream().collect(Collectors.toMap(row -> row.get("name"), row -> row));
        assertThat(rows.keySet()).as("the people in the totals").isSubsetOf(term.students.stream().map(this::shown).toList());
        for (var student : term.students) {
            var row = rows.getOrDefault(shown(student), Map.of());
            counting.keySet().forEach(lab -> assertThat(row.getOrDefault(folder(lab), ""))
                .as("the totals of %s in %s", student, folder(lab)).isEqualTo(points(student, lab)));
            if (!row.isEmpty()) {
                var total = counting.keySet().stream().mapToInt(lab -> earned(student, lab).orElse(List.of()).size()).sum();
                assertThat(row.get("total")).as("the total of %s", student).isEqualTo(String.valueOf(total));
                comparePage(student, Files.readString(instructor.out().resolve(row.get("feedback"))), total);
            }
        }
    }

    private void comparePage(Student student, String page, int total) {
        assertThat(found("You have <b>(\\d+) of", page)).as("the total on the page of %s", student).containsExactly("" + total);
        assertThat(found("<b>(\\d+) of \\d+ tasks solved", page)).as("the labs on the page of %s", student).isEqualTo(
            counting.keySet().stream().map(lab -> points(student, lab)).filter(points -> !points.isEmpty()).toList());
        var ownLabs = counting.keySet().stream().filter(lab -> earned(student, lab).isPresent()).toList();
        var files = found("tasks solved</b><small>(.*?)</small>", page);
        for (int i = 0; i < files.size(); i++) {
            var name = files.get(i);
            assertThat(counting.get(ownLabs.get(i))).as("the file on the page of %s: %s", student, name)
                .anyMatch(file -> file.people().contains(student) && campus.fileName(file).startsWith(name));
        }
    }

    private void compareTables() throws IOException {
        var solved = counting.keySet().stream().flatMap(lab -> tasksOf(lab).stream().map(task -> "" + term.students.stream()
            .filter(student -> earned(student, lab).orElse(List.of()).contains(task.id())).count())).toList();
        assertThat(found("<small>(\\d+) solved</small></th>", Files.readString(instructor.out().resolve(GradeTable.PAGE))))
            .as("how many people have solved each task").isEqualTo(solved);
        var rows = instructor.table(GradeTable.CSV);
        var byTask = instructor.table(TaskTable.CSV);
        for (var student : term.students) {
            for (var lab : counting.keySet()) {
                var own = IntStream.range(0, rows.size()).filter(i -> rows.get(i).get("lab").equals(folder(lab))
                    && !rows.get(i).get("points").isEmpty() && names(rows.get(i).get("counts for")).contains(shown(student)));
                assertThat(own.mapToObj(i -> rows.get(i).get("points") + " " + byTask.get(i).get("solved")))
                    .as("the rows that count for %s in %s", student, folder(lab))
                    .isEqualTo(earned(student, lab).map(tasks -> tasks.size() + " " + tasks.size()).stream().toList());
            }
        }
    }

    private void comparePlatform(int lab) {
        for (var student : campus.hasGrades() ? term.enrolled(week) : List.<Student>of()) {
            var expected = corrected.contains(List.of(student, lab)) ? BY_HAND : earned(student, lab)
                .map(tasks -> String.format(Locale.ROOT, "%.2f", 100.0 * tasks.size() / tasksOf(lab).size())).orElse("");
            assertThat(campus.grade(student, lab)).as("the platform's grade of %s in %s", student, folder(lab))
                .isEqualTo(expected);
        }
    }

    private void compareTerminal(String printed, int lab, Predicate<Student> hasChanged) {
        assertThat(found("  changed +(.*): from ", printed)).as("the changes in the terminal")
            .containsExactlyInAnyOrderElementsOf(term.students.stream().filter(hasChanged)
                .map(student -> shown(student) + ", " + folder(lab)).toList());
        if (term.setting.kind() != Kind.NO_ROSTER) {
            assertThat(found("  missing +.*: (.*)", printed).stream().flatMap(line -> Stream.of(line.split("; "))))
                .as("the missing in the terminal").containsExactlyInAnyOrderElementsOf(term.enrolled(week).stream()
                    .filter(student -> earned(student, lab).isEmpty()).map(this::shown).toList());
        }
        Pattern.compile("  tasks +(.*), " + folder(lab) + ": (?:(\\d+) solved)?").matcher(printed).results().forEach(line ->
            term.students.stream().filter(student -> names(line.group(1)).contains(shown(student))).forEach(student ->
                assertThat(Objects.toString(line.group(2), "0")).as("the line%s", line.group()).isEqualTo(points(student, lab))));
    }

    private static List<String> names(String joined) {
        return List.of(joined.split(" & "));
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(each -> each.group(1)).toList();
    }
}
