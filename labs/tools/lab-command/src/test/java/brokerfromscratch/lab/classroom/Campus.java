package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.classroom.RandomTerm.HandIn;
import brokerfromscratch.lab.classroom.RandomTerm.Kind;
import brokerfromscratch.lab.classroom.RandomTerm.Student;
import brokerfromscratch.lab.classroom.showing.SampleTerm;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Plays the learning platform of a {@link RandomTerm}: it names the files, exports the rosters, and imports the grades. */
final class Campus {
    private final RandomTerm term;
    private final Kind kind;
    private final Map<List<Object>, String> grades = new HashMap<>();       // by student and week

    Campus(RandomTerm term) {
        this.term = term;
        kind = term.kind;
    }

    boolean hasGrades() {
        return kind == Kind.CANVAS || kind == Kind.MOODLE || kind == Kind.WORKSHEET;
    }

    String grade(Student student, int week) {
        return grades.getOrDefault(List.of(student, week), "");
    }

    void enter(Student student, int week, String grade) {
        grades.put(List.of(student, week), grade);
    }

    /** Returns what is typed after {@code --name}. Namesakes use their addresses, as the manual says. */
    String signature(HandIn file, int week) {
        return kind == Kind.TEAMS ? file.team()
            : file.people().stream().map(student -> typed(student, week)).collect(Collectors.joining(" & "));
    }

    String typed(Student student, int week) {
        return term.hasNamesake(student) ? student.address() : student.names().get(week);
    }

    String fileName(HandIn file, int week) {
        var sender = file.people().get(0);
        var name = sender.names().get(week);
        var zip = "hand-in-%d-%d.zip".formatted(31 + file.lab(), sender.id());
        return switch (kind) {
            case NO_ROSTER, LIST, TEAMS -> zip;
            case CANVAS -> "%s_%d_%d_%s".formatted(name.replaceFirst("(.*) (.*)", "$2$1").toLowerCase(Locale.ROOT), sender.id(),
                900 + file.number(), zip);
            case MOODLE, WORKSHEET -> "%s_%d_assignsubmission_file/%s".formatted(name, participant(sender, file.lab()), zip);
        };
    }

    private static int participant(Student student, int week) {
        return 100 * (week + 1) + student.id();
    }

    /**
     * @param week in which it's exported
     * @param lab  the week of the worksheet's assignment
     */
    String roster(int week, int lab) {
        var header = switch (kind) {
            case NO_ROSTER, LIST -> "Name,Email,ID";
            case TEAMS -> "Name,Email,Team";
            case CANVAS -> "Student,ID,SIS User ID,SIS Login ID,Section,Lab 31 (71),Lab 32 (72),Lab 33 (73)\n"
                + "Points Possible,,,,,100,100,100";
            case MOODLE -> "First name,Last name,Email address,Assignment: Lab 31 (Real),Assignment: Lab 32 (Real),"
                + "Assignment: Lab 33 (Real),Last downloaded from this course";
            case WORKSHEET -> "Identifier,Full name,Email address,Grade,Maximum grade,Last modified (grade)";
        };
        return header + term.enrolled(week).stream().map(student -> "\n" + row(student, week, lab)).collect(Collectors.joining());
    }

    private String row(Student student, int week, int lab) {
        var name = student.names().get(week);
        var all = IntStream.range(0, RandomTerm.WEEKS).mapToObj(each -> grade(student, each)).collect(Collectors.joining(","));
        return switch (kind) {
            case NO_ROSTER, LIST -> name + "," + student.address() + "," + Math.min(student.id(), 16);    // a dropout's number
            case TEAMS -> name + "," + student.address() + "," + student.teams().get(week);
            case CANVAS -> "\"%s\",%d,s%2$d,%s,A,%s".formatted(name.replaceFirst("(.*) (.*)", "$2, $1"), student.id(),
                student.address(), all);
            case MOODLE -> "%s,%s,%s,1800000000".formatted(name.replace(' ', ','), student.address(), all);
            case WORKSHEET -> "Participant %d,%s,%s,%s,100.00,-".formatted(participant(student, lab), name, student.address(),
                grade(student, lab));
        };
    }

    /** Imports a lab's file if there is one. */
    void importFrom(Path out, String lab, int week) throws IOException {
        var file = out.resolve(Map.of(Kind.CANVAS, "canvas-", Kind.MOODLE, "moodle-").getOrDefault(kind, "moodle-worksheet-")
            + lab + ".csv");
        for (var row : Files.exists(file) ? SampleTerm.rowsOf(file) : List.<Map<String, String>>of()) {
            var grade = row.keySet().stream().filter(title -> title.matches("Grade|Lab .*\\((7\\d|of 100)\\)")).findFirst();
            var points = new BigDecimal(row.get(grade.orElseThrow()));
            if (kind != Kind.WORKSHEET || points.signum() > 0) {            // Moodle 5.3 skips a zero in a worksheet
                term.students.stream().filter(student -> row.containsValue(student.address()))
                    .forEach(student -> enter(student, week, points.setScale(2, RoundingMode.HALF_UP).toString()));
            }
        }
    }
}
