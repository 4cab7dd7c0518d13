package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.book.GradeBook;
import brokerfromscratch.lab.classroom.deciding.Choice;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.platforms.RosterFile;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A grade book in a folder, which gets grades that are made up. Everything after the running of a hand-in is real. */
public final class SampleTerm {
    private static final Repository REPOSITORY = new Repository(Path.of("../../..").toAbsolutePath().normalize());
    private static final Course COURSE = Course.of(REPOSITORY);

    private final Path out;
    private final List<Terminal.Said> said = new ArrayList<>();
    private Roster roster = Roster.NONE;
    private Choice homework = Choice.NOT_MADE;
    private boolean newTeams;
    private boolean withOptional;

    public SampleTerm(Path out) {
        this.out = out;
    }

    /** Gives the next run this roster. */
    public SampleTerm roster(String text) throws IOException {
        roster = RosterFile.read(Files.writeString(out.resolve("class.csv"), text));
        return this;
    }

    public SampleTerm homework(boolean counts) {
        homework = Choice.of(counts);
        return this;
    }

    SampleTerm newTeams() {
        newTeams = true;
        return this;
    }

    SampleTerm withOptional() {
        withOptional = true;
        return this;
    }

    public SampleTerm correct(String... rows) throws IOException {
        Files.writeString(out.resolve(Corrections.FILE), "name,lab,points,remark\n" + String.join("\n", rows));
        return this;
    }

    /** Returns what it prints. */
    public String run(Grade... some) throws IOException {
        var grades = List.of(some);
        var first = said.size();
        var terminal = Terminal.recording(said);
        var stored = new GradeBook(out, _ -> List.of(2));
        var request = SampleClass.request(grades, roster, homework, newTeams);
        try (var files = new OutputFiles(out, terminal)) {
            new Publisher(stored, files, new Publisher.Options(out, roster, withOptional, List.of()), terminal).publish(
                stored.content().after(request, grades).with(new Corrections(out, COURSE)), request.labs(), term -> {
                    new GradeSummary(term, request.labs(), grades, roster, terminal).tell(out, REPOSITORY);
                    new MarksReport(term, terminal).tellOtherLabs(grades, options -> "grade " + options);
                });
        } finally {
            roster = Roster.NONE;
            newTeams = false;
            homework = Choice.NOT_MADE;
        }
        return said.stream().skip(first).map(line -> line.text() + "\n").collect(Collectors.joining());
    }

    List<Terminal.Said> printed() {
        return said;
    }

    /** Returns everybody's name and points in each lab, with a dash for none. */
    public List<String> marks() throws IOException {
        return rowsOf(out.resolve(GradeTable.TOTALS)).stream().map(row -> row.get("name") + row.keySet().stream()
            .filter(title -> title.matches("\\d\\d-.*")).sorted().map(lab -> row.get(lab).isEmpty() ? " -" : " " + row.get(lab))
            .collect(Collectors.joining())).toList();
    }

    public String text(String file) throws IOException {
        return Files.readString(out.resolve(file));
    }

    /** Returns the lines of a table without quotation marks. */
    public List<String> lines(String file) throws IOException {
        return text(file).replace("\"", "").lines().toList();
    }

    /** Reads a CSV file whose cells have no line breaks. */
    public static List<Map<String, String>> rowsOf(Path file) throws IOException {
        var lines = Files.readString(file).replace("\ufeff", "").lines().map(line -> Stream.of(
            line.split(",(?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)", -1)).map(cell -> cell.replace("\"", "")).toList()).toList();
        return lines.stream().skip(1).map(cells -> IntStream.range(0, cells.size()).boxed()
            .collect(Collectors.toMap(lines.get(0)::get, cells::get))).toList();
    }
}
