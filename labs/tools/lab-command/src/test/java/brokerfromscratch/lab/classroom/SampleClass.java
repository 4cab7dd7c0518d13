package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Graded files with made-up names, for the tests of who gets a mark. No checks run. */
record SampleClass(List<Grade> grades, Roster roster) {
    static final String LAB = "02-segments";

    static SampleClass of(Grade... grades) {
        return new SampleClass(List.of(grades), Roster.NONE);
    }

    static Term term(List<Grade> grades, Roster roster) {
        return new Term(grades, new Rosters(roster, Map.of()));
    }

    /** Returns a hand-in file in a plain folder. */
    static Grade typed(String name, int points) {
        return grade(new Grade.Origin("week", points + ".zip", Sender.NONE, name, name, "", "hash " + points), points);
    }

    /** Returns a hand-in file in a download from Moodle. The sender's number is the same as the points. */
    static Grade uploaded(String name, String typed, int points) {
        var sender = new Sender(Sender.Platform.MOODLE, name, String.valueOf(points), false);
        return grade(new Grade.Origin("week", sender.label(), sender, name, typed, "", "hash " + points), points);
    }

    private static Grade grade(Grade.Origin origin, int points) {
        return new Grade(origin, LAB, Grade.State.INCOMPLETE, Map.of(1, new Grade.Score("One", points, 9)), List.of(),
            List.of(), List.of(), Grade.Copies.NONE);
    }

    /** @param rows each has a name, and perhaps a comma and aliases */
    SampleClass withRoster(Path folder, String... rows) throws IOException {
        var file = Files.writeString(folder.resolve("roster.csv"), "Name,Alias\n" + String.join("\n", rows));
        return new SampleClass(grades, RosterFile.read(file));
    }

    /** Returns everybody's name and points. */
    List<String> totals() {
        var term = term(grades, roster);
        return term.everybody().stream().map(person -> person + " " + term.points(person)).toList();
    }

    String summary() {
        return summaryOfRun(grades);
    }

    String summaryOfRun(List<Grade> run) {
        var printed = new ArrayList<Terminal.Said>();
        new GradeSummary(term(grades, roster), run, Terminal.recording(printed)).tellResults();
        return printed.stream().map(Terminal.Said::text).collect(Collectors.joining("\n"));
    }
}
