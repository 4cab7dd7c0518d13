package brokerfromscratch.lab.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.classroom.RandomTerm.HandIn;
import brokerfromscratch.lab.classroom.RandomTerm.Kind;
import brokerfromscratch.lab.classroom.RandomTerm.Student;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Dseed=N} replays one term, and {@code -Dterms=N} makes {@link #furtherTerms} go on to that many. */
@DisplayName("In a random term")
@Tag("long")
class RandomTermsTest {
    private static final int MOVES = 10;
    private static final int FIRST_TERMS = 4;

    private final Map<String, Map<String, HandIn>> folders = new TreeMap<>();       // each has its files by their names
    private final Map<List<Object>, String> corrections = new LinkedHashMap<>();    // the rows, by student and lab
    private final List<String> commands = new ArrayList<>();
    private RandomTerm term;
    private FiveSentences model;
    private Campus campus;
    private Instructor instructor;
    private List<HandIn> unsent;
    private int week;

    static LongStream seeds() {
        var replayed = Long.getLong("seed");
        return replayed != null ? LongStream.of(replayed) : LongStream.range(0, FIRST_TERMS);
    }

    static LongStream furtherSeeds() {
        return Long.getLong("seed") != null ? LongStream.empty() : LongStream.range(FIRST_TERMS, Long.getLong("terms", 12));
    }

    @ParameterizedTest(name = "seed {0}", allowZeroInvocations = true)
    @MethodSource("furtherSeeds")
    @Tag("release")
    @DisplayName("the marks are true with further seeds, too")
    void furtherTerms(long seed, @TempDir Path folder) throws Exception {
        trueMarks(seed, folder);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @DisplayName("the terminal, the tables, the pages and the platform follow the five sentences after each command")
    void trueMarks(long seed, @TempDir Path folder) throws Exception {
        term = new RandomTerm(seed);
        model = new FiveSentences(term);
        campus = new Campus(term);
        instructor = new Instructor(folder);
        unsent = new ArrayList<>(term.handIns);
        try {
            for (int move = 0; move < MOVES; move++) {
                play();
            }
        } catch (AssertionError e) {
            throw new AssertionError("-Dseed=%d, %s, after %s:%n%s".formatted(seed, term.kind, commands, e.getMessage()), e);
        }
    }

    /** Files of any lab arrive, and then the instructor grades any folder for any lab. */
    private void play() throws Exception {
        week = model.labs().isEmpty() ? 0 : Math.min(RandomTerm.WEEKS - 1, week + term.random.nextInt(4) / 3);
        collect();
        if (folders.isEmpty()) {
            return;
        }
        decideByHand();
        var folder = term.any(List.copyOf(folders.keySet()));
        var isSlip = term.random.nextInt(4) == 0;
        var homework = term.any(Arrays.asList(null, null, null, true, true, false));
        var lab = isSlip || homework != null ? term.random.nextInt(RandomTerm.WEEKS)
            : term.any(List.copyOf(folders.get(folder).values())).lab();
        var undo = model.undoing(lab);
        if (grade(folder, lab, homework) && isSlip) {
            commands.add("undo");
            undo.run();
            instructor.grade(folder, "--lab=" + (31 + lab), "--undo");
            compareTables();
        }
    }

    /** A sender's second file replaces their first one in the folder, as it does in Moodle's download. */
    private void collect() throws IOException {
        var arriving = unsent.stream()
            .filter(file -> term.enrolled(week).containsAll(file.people()) && term.random.nextInt(4) == 0).toList();
        unsent.removeAll(arriving);
        for (var file : arriving) {
            var folder = term.hasOneFolder ? "all" : "lab-" + file.lab();
            folders.computeIfAbsent(folder, _ -> new TreeMap<>()).put(campus.fileName(file, week), file);
            instructor.collect(folder + "/" + campus.fileName(file, week), campus.signature(file, week), file.number(),
                file.states());
        }
    }

    private void decideByHand() throws IOException {
        if (model.labs().isEmpty() || term.random.nextInt(3) > 0) {
            return;
        }
        var lab = term.any(List.copyOf(model.labs()));
        var student = term.any(term.students);
        campus.enter(term.any(term.students), lab, "77.50");
        if (model.mark(student, lab).isPresent() || term.kind != Kind.NO_ROSTER && student.firstWeek() == 0) {
            var points = term.random.nextInt(3);
            model.correct(student, lab, points);
            corrections.put(List.of(student, lab), "%s,%d,%d,".formatted(
                term.kind == Kind.NO_ROSTER ? campus.typed(student, week) : student.address(), 31 + lab, points));
            Files.writeString(instructor.out().resolve(Corrections.FILE),
                "name,lab,points,remark\n" + String.join("\n", corrections.values()));
        }
    }

    /** Returns false if the command was refused. */
    private boolean grade(String folder, int lab, Boolean homework) throws Exception {
        var options = new ArrayList<>(List.of("--lab=" + (31 + lab)));
        Optional.ofNullable(homework).ifPresent(counts -> options.add(counts ? "--homework" : "--no-homework"));
        commands.add("week " + (week + 1) + ": " + folder + " " + String.join(" ", options));
        if (term.kind != Kind.NO_ROSTER) {
            options.add(instructor.roster(campus.roster(week, lab)));
        }
        var before = model.labs().contains(lab) ? marksIn(lab) : null;
        if (!model.grade(lab, folders.get(folder).values(), homework, week)) {
            assertThatThrownBy(() -> instructor.grade(folder, options.toArray(String[]::new))).hasMessageContaining("no file in");
            return false;
        }
        var printed = instructor.grade(folder, options.toArray(String[]::new));
        compareTables();
        comparePlatform(lab, printed);
        for (var student : before == null ? List.<Student>of() : term.students) {
            if (!before.get(student).equals(model.mark(student, lab))) {
                assertThat(printed.lines().filter(line -> line.matches("  changed .*, " + folder(lab) + ": .*")))
                    .as("the change of %s in the terminal", student).anyMatch(line -> isNamed(student, line));
            }
        }
        return true;
    }

    private Map<Student, Optional<Integer>> marksIn(int lab) {
        return term.students.stream().collect(Collectors.toMap(student -> student, student -> model.mark(student, lab)));
    }

    private static String folder(int lab) {
        return Instructor.LABS.get(lab).folder();
    }

    /** First names never change. Namesakes have their address or id after the name. */
    private boolean isNamed(Student student, String text) {
        return term.hasNamesake(student) ? text.contains(student.address()) || text.contains("(" + student.id() + ")")
            : text.contains(student.names().getFirst().split(" ")[0]);
    }

    private void compareTables() throws IOException {
        var totals = instructor.table("totals.csv");
        var files = instructor.table("grades.csv");
        assertThat(files.stream().map(row -> row.get("lab")).distinct())
            .isEqualTo(model.labs().stream().map(RandomTermsTest::folder).toList());
        for (var student : term.students) {
            var rows = totals.stream().filter(row -> isNamed(student, row.get("name"))).toList();
            assertThat(rows).as("the rows of %s", student).hasSizeLessThan(2);
            var row = rows.stream().findFirst().orElse(Map.of());
            var page = row.isEmpty() ? "" : Files.readString(instructor.out().resolve(row.get("feedback")));
            for (var lab : model.labs()) {
                var mark = model.mark(student, lab).map(String::valueOf);
                var what = student + " in " + folder(lab);
                assertThat(row.getOrDefault(folder(lab), "")).as("the totals of " + what).isEqualTo(mark.orElse(""));
                assertThat(files.stream().filter(each -> each.get("lab").equals(folder(lab)) && !each.get("points").isEmpty()
                    && isNamed(student, each.get("counts for"))).map(each -> each.get("points")))
                    .as("the row of " + what).isEqualTo(mark.stream().toList());
                assertThat(Pattern.compile("<h2>Lab " + folder(lab) + "</h2>\\s*<p>[^<]*<b>(\\d+) of").matcher(page).results()
                    .map(found -> found.group(1))).as("the page of " + what).isEqualTo(mark.stream().toList());
            }
        }
    }

    /** A worksheet is taken for another assignment's if it lacks most of the senders, as after a dropout's lone file. */
    private void comparePlatform(int lab, String printed) throws IOException {
        if (!campus.hasGrades()) {
            return;
        }
        var before = term.students.stream().collect(Collectors.toMap(student -> student, student -> campus.grade(student, lab)));
        campus.importFrom(instructor.out(), folder(lab), lab);
        var isRefused = term.kind == Kind.WORKSHEET && week > 0 && printed.contains("not written for " + folder(lab))
            && model.mark(term.students.get(5), lab).isPresent();
        for (var student : term.enrolled(week)) {
            var expected = isRefused || !before.get(student).isEmpty() ? before.get(student) : model.mark(student, lab)
                .map(points -> String.format(Locale.ROOT, "%.2f", 100.0 * points / model.maxPoints(lab))).orElse("");
            assertThat(campus.grade(student, lab)).as("the platform's grade of %s in %s", student, folder(lab))
                .isEqualTo(expected);
        }
    }
}
