package brokerfromscratch.lab.course;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.slips.Occasion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Shows our code of a step in labs 31 to 38, or puts it into the learner's project. */
public record OwnBrokerStep(OwnBrokerLab lab, int step, LearnerContext context) {
    /** Prints all that the step changes, and writes the complete program into a folder beside the learner's sources. */
    void show() throws IOException {
        var before = lab.oursAfter(step - 1);
        var after = lab.oursAfter(step);
        for (var name : after.changedSince(before)) {
            var isNew = !before.files().containsKey(name);
            say("%n==== %s (%s)", StarterFiles.simple(name), isNew ? "a new file" : "+ is added, - is removed");
            var lines = isNew ? after.files().get(name).lines().toList() : after.diffSince(before, name);
            lines.forEach(line -> say("%s", line));
        }
        var folder = after.writeTo(lab.home().resolve("target/ours-after-" + lab.lab() + "-" + step));
        say("%nThis is one possible design. The guided way explains it: %s", LearnerContext.type("book", lab.lab()));
        say("Our complete program after this step, to compare with yours:%n  %s", context.repository().show(folder));
        say("To back up your files and take ours: %s", LearnerContext.type("solution", lab.lab(), step, "--take"));
        lab.differences(lab.sourceRoot(), Occasion.Kind.REQUEST, step, "").forEach(line -> say("%s", line));
    }

    void takeBefore() throws IOException {
        var ours = new StarterFiles(lab, lab.oursAfter(step - 1).files());
        take(ours, changedIn(ours), step - 1);
        say("Your project has our program from before step %d. Your progress is kept.%n", step);
    }

    /** @param typed the names of some files; empty for the complete program */
    public void takeAfter(List<String> typed) throws IOException {
        var ours = new StarterFiles(lab, lab.oursAfter(step).files());
        var names = typed.stream().map(name -> named(name, ours)).toList();
        take(ours, names.isEmpty() ? changedIn(ours) : names.stream().filter(ours::isChanged).toList(), step);
        say("%s", Paragraph.indented("", "Your project has our " + (names.isEmpty() ? "program" : inWords(names))
            + " from after step " + step + ". Your progress is kept."));
    }

    private String named(String typed, StarterFiles ours) {
        var names = List.copyOf(ours.texts().keySet());
        var wanted = typed.endsWith(".java") ? typed : typed + ".java";
        return names.stream().filter(name -> StarterFiles.simple(name).equalsIgnoreCase(wanted)).findFirst().orElseThrow(
            () -> new WrongUse("our program has no %s after this step. Its files: %s".formatted(wanted, inWords(names))));
    }

    /** Saves a copy and writes these files. It notes that the learner has taken our code, including our answers in them. */
    private void take(StarterFiles ours, List<String> names, int lastStep) throws IOException {
        var shared = lab.shared();
        var stop = new Stop(Integer.parseInt(lab.lab()), lastStep);
        var record = recordAfterTaking(ours, names, stop);
        if (!names.isEmpty() && !shared.isEmpty()) {
            say("A copy of all your sources is in%n  %s", context.repository().show(ours.saveAll()));
        }
        var removed = names.stream().filter(name -> !ours.texts().containsKey(name)).toList();
        var written = names.stream().distinct().filter(ours.texts()::containsKey)
            .collect(Collectors.toMap(name -> name, name -> ours.texts().get(name).getBytes(StandardCharsets.UTF_8)));
        shared.changeOrUndo(removed, written, () -> {
            shared.save(record);
            if (!names.isEmpty() && !shared.isEmpty()) {
                context.progress().oursTaken(lab.lab());
            }
        });
    }

    private ProjectRecord recordAfterTaking(StarterFiles ours, List<String> names, Stop stop) {
        var shared = lab.shared();
        var record = names.containsAll(changedIn(ours)) ? shared.record().at(stop, shared.latestRelease()) : shared.record();
        for (var task : lab.pieces().tasks().stream().filter(each -> names.contains(each.path())).toList()) {
            record = record.withGiven(task, stop.includes(task) ? Given.ANSWER : null);
        }
        return record;
    }

    private static List<String> changedIn(StarterFiles files) {
        return files.changed().stream().filter(name -> name.endsWith(".java")).toList();
    }

    private static String inWords(List<String> names) {
        return names.stream().map(StarterFiles::simple).collect(Collectors.joining(", "));
    }

    private void say(String format, Object... values) {
        context.terminal().say(format, values);
    }
}
