package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Choice;
import brokerfromscratch.lab.classroom.deciding.Counting;
import brokerfromscratch.lab.classroom.deciding.Request;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.platforms.RosterFile;
import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.classroom.running.Grade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Graded files with made-up names, for the tests of who gets a mark. No checks run, and nothing is stored. */
public record SampleClass(List<Grade> grades, Roster roster) {
    public static final String LAB = "02-segments";

    public static SampleClass of(Grade... grades) {
        return new SampleClass(List.of(grades), Roster.NONE);
    }

    /** Returns a hand-in file in a plain folder. */
    public static Grade typed(String name, int points) {
        return sent(points + ".zip", name, LAB, points);
    }

    /** Returns a hand-in file in a download from Moodle. The sender's number is the same as the points. */
    public static Grade uploaded(String name, String typed, int points) {
        return sent(name + "_" + points + "_assignsubmission_file", typed, LAB, points);
    }

    /** Returns a file with that many of 9 core points. Its name may be one that a platform gives. */
    public static Grade sent(String file, String signed, String lab, int points) {
        return new Grade(origin(file, signed, lab, "hash " + points), lab, Grade.State.INCOMPLETE,
            Map.of(1, new Grade.Score("One", points, 9)), List.of(), List.of("what failed"), List.of(),
            new Grade.Copies(List.of(), Map.of(), List.of()), List.of());
    }

    public static Grade.Origin origin(String file, String signed, String lab, String hash) {
        var sender = Sender.of(file);
        return new Grade.Origin("/usb/week", sender.map(Sender::label).orElse(file), sender.orElse(Sender.NONE),
            sender.map(Sender::name).orElse(signed.isEmpty() ? file : signed), signed, "", lab.substring(0, 2), hash, "");
    }

    /** Returns the same grade with a source that all such grades have in common. */
    public static Grade withSameCode(Grade grade) {
        return new Grade(grade.origin(), grade.lab(), grade.state(), grade.scores(), grade.stretch(), grade.failures(),
            grade.notes(), new Grade.Copies(List.of(), Map.of("Step1.java", "hash"), List.of()), grade.tasks());
    }

    static Request request(List<Grade> grades, Roster roster, Choice homework, boolean newTeams) {
        var counting = new HashMap<String, Counting>();
        grades.stream().filter(Grade::hasResults)
            .forEach(grade -> counting.put(grade.lab(), grade.scores().isEmpty() ? Counting.TASKS : Counting.CHECKS));
        return new Request("week", new TreeSet<>(grades.stream().map(Grade::lab).toList()), counting, Choice.NOT_MADE, homework,
            newTeams, roster, List.of());
    }

    /** @param rows each has a name, and perhaps a comma and aliases */
    public SampleClass withRoster(Path folder, String... rows) throws IOException {
        var file = Files.writeString(folder.resolve("roster.csv"), "Name,Alias\n" + String.join("\n", rows));
        return new SampleClass(grades, RosterFile.read(file));
    }

    private Term term() {
        return new Term(Book.EMPTY.after(request(grades, roster, Choice.NOT_MADE, false), grades));
    }

    /** Returns everybody's name and points. */
    public List<String> totals() {
        var term = term();
        return term.everybody().stream().map(person -> person + " " + term.total(person).value()).toList();
    }

    public String notes(String person) {
        return term().counted(person, LAB).orElseThrow().notes();
    }

    public String summary() {
        var printed = new ArrayList<Terminal.Said>();
        new GradeSummary(term(), Set.of(LAB), grades, roster, Terminal.recording(printed))
            .tell(Path.of("out"), new Repository(Path.of("")));
        return printed.stream().map(Terminal.Said::text).collect(Collectors.joining("\n"));
    }
}
