package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.classroom.running.Grade;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All that a grade book knows about one lab. It's the content of that lab's file.
 *
 * @param lab       such as {@code 02-segments}
 * @param position  among the labs, in the order in which they were first graded
 * @param marks     by person, the position of the version that counts. Whoever changes the versions must decide them again
 * @param runs      those that can be undone, the oldest first
 * @param worksheet the participants' numbers in Moodle's worksheet for this lab; empty if none is known
 */
public record LabRecord(int schema, String lab, int position, LabOptions options, List<Version> versions,
        SortedMap<Integer, Integer> marks, List<Run> runs, List<String> worksheet) {
    public static final int SCHEMA = 3;

    /**
     * @param source     the folder or file that was graded
     * @param before     the lab's options before this run
     * @param hasChanged true if it has added a version or changed an option
     */
    public record Run(int number, String source, LabOptions before, boolean hasChanged) {
        /** Returns true if both have graded the same files and changed nothing, so that one entry is enough. */
        private boolean repeats(Run earlier) {
            return !hasChanged && !earlier.hasChanged && source.equals(earlier.source);
        }
    }

    public LabRecord {
        worksheet = Objects.requireNonNullElse(worksheet, List.of());
    }

    static LabRecord empty(String lab, int position) {
        return new LabRecord(SCHEMA, lab, position, LabOptions.NONE, List.of(), new TreeMap<>(), List.of(), List.of());
    }

    /** Returns {@code 02} for {@code 02-segments}. */
    public static String numberOf(String lab) {
        return lab.substring(0, 2);
    }

    /** Returns the rules for this lab, with the points that each version earns under its options. */
    Marks rules() {
        return new Marks(versions.stream().map(each -> each.with(TaskMarks.of(each.grade(), options))).toList(),
            options.homework());
    }

    /** Returns the versions that a platform has delivered from this lab's own assignment. */
    public List<Version> uploads() {
        return versions.stream().filter(each -> each.grade().isForItsLab() && !each.credit().senders().isEmpty()).toList();
    }

    public List<Sender> sendersInMoodle() {
        return uploads().stream().map(version -> version.grade().origin().sender())
            .filter(sender -> sender.platform() == Sender.Platform.MOODLE).distinct().toList();
    }

    LabRecord withWorksheet(List<String> numbers) {
        return new LabRecord(schema, lab, position, options, versions, marks, runs, numbers);
    }

    public LabRecord withVersions(List<Version> newVersions) {
        return new LabRecord(schema, lab, position, options, newVersions, marks, runs, worksheet);
    }

    LabRecord withMarksDecided() {
        return new LabRecord(schema, lab, position, options, versions, rules().decide(), runs, worksheet);
    }

    /** Drops the marks that an earlier release took from the files of later labs. */
    LabRecord withoutInheritedHomework() {
        return withVersions(versions.stream().filter(each -> !(each.inherited() && each.grade().isLater())).toList());
    }

    /** Returns this lab with the options and the grades of one more run. */
    LabRecord after(String source, LabOptions newOptions, List<Grade> grades) {
        var number = runs.isEmpty() ? 1 : runs.getLast().number + 1;
        var kept = versions.stream().filter(old -> !isGone(old.grade(), grades)).toList();
        var all = Version.merge(kept, grades, number);
        var run = new Run(number, source, options, all.size() > kept.size() || !newOptions.equals(options));
        var isRepeated = !runs.isEmpty() && run.repeats(runs.getLast());
        return new LabRecord(schema, lab, position, newOptions, all, marks,
            isRepeated ? runs : Stream.concat(runs.stream(), Stream.of(run)).toList(), worksheet);
    }

    /** A version without results lasts only until its folder is graded without it. */
    private static boolean isGone(Grade old, List<Grade> grades) {
        if (old.hasResults() || grades.stream().anyMatch(old::isSameVersion)) {
            return false;
        }
        var inSameFolder = grades.stream().map(Grade::origin).filter(now -> now.folder().equals(old.origin().folder())).toList();
        var isReplaced = inSameFolder.stream().anyMatch(now -> now.file().equals(old.origin().file()));
        var wasNoHandIn = old.isRejected() && !old.origin().fromPlatform();
        return wasNoHandIn ? !inSameFolder.isEmpty() : isReplaced;
    }

    public Optional<Run> lastRunOf(String source) {
        return runs.reversed().stream().filter(run -> run.source.equals(source)).findFirst();
    }

    /** Takes back a run's versions, and the options that it has set, unless a later run has set others. */
    LabRecord without(Run run) {
        var left = versions.stream().filter(version -> version.run() != run.number).toList();
        var earlier = runs.stream().filter(each -> each.number < run.number);
        var later = runs.stream().filter(each -> each.number > run.number).toList();
        var numbers = run.hasChanged ? List.<String>of() : worksheet;       // the wrong run may have had the wrong worksheet
        var hadOptions = run.before.counting() != Counting.UNDECIDED;
        if (hadOptions && later.stream().allMatch(each -> each.before.equals(options))) {
            var rebased = later.stream().map(each -> new Run(each.number, each.source, run.before, each.hasChanged));
            return new LabRecord(schema, lab, position, run.before, left, marks, Stream.concat(earlier, rebased).toList(),
                numbers);
        }
        return new LabRecord(schema, lab, position, options, left, marks, Stream.concat(earlier, later.stream()).toList(),
            numbers);
    }
}
