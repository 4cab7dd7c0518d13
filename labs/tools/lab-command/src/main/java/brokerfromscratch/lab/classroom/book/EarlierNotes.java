package brokerfromscratch.lab.classroom.book;

import brokerfromscratch.lab.classroom.deciding.LabRecord;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.running.OurShare;
import java.util.ArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the two notes on our code that releases up to 26 stored as sentences. Today they are an {@link OurShare}. */
final class EarlierNotes {
    private static final Pattern STEPS =
        Pattern.compile("Has our code, which the book's guided way prints: steps? ([\\d, ]+)\\.");
    private static final Pattern PERCENT = Pattern.compile(
        "(The course provides the code around the tasks, so )?(\\d+)% of the project's longer lines are ours\\.");

    private EarlierNotes() {}

    static LabRecord converted(LabRecord lab) {
        return lab.withVersions(lab.versions().stream().map(version -> version.with(converted(version.grade()))).toList());
    }

    private static Grade converted(Grade grade) {
        var share = grade.ourShare();
        var otherNotes = new ArrayList<String>();
        for (var note : grade.notes()) {
            var steps = STEPS.matcher(note);
            var percent = PERCENT.matcher(note);
            if (steps.matches()) {
                var numbers = Stream.of(steps.group(1).split(", ")).map(Integer::valueOf).toList();
                share = new OurShare(share.percent(), share.isAroundTasks(), numbers);
            } else if (percent.matches()) {
                share = new OurShare(Long.parseLong(percent.group(2)), percent.group(1) != null, share.printedSteps());
            } else {
                otherNotes.add(note);
            }
        }
        return grade.with(otherNotes, share);
    }
}
