package brokerfromscratch.lab.classroom.deciding;

import brokerfromscratch.lab.classroom.running.Grade;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that a grade book knows about one lab. It's the content of that lab's file.
 *
 * @param lab      such as {@code 02-segments}; empty for the files whose lab isn't known
 * @param position among the labs, in the order in which they were first graded
 * @param marks    by person, the position of the version that counts
 * @param runs     those that can be undone, the oldest first
 */
public record LabRecord(int schema, String lab, int position, Options options, List<Version> versions,
        SortedMap<Integer, Integer> marks, List<Run> runs) {
    public static final int SCHEMA = 3;

    /**
     * @param countsTasks null until a file has been run
     * @param countsAfter the lab after which its tasks begin, or an empty text
     * @param teams       by person
     */
    public record Options(Boolean countsTasks, String countsAfter, boolean homework, SortedMap<Integer, List<String>> teams) {
        static final Options NONE = new Options(null, "", false, new TreeMap<>());
    }

    /** @param source the folder or file that was graded */
    public record Run(int number, String source, Options before, boolean hasChanged) {}

    /** Returns the versions with the points that count. */
    public Marks rules() {
        return new Marks(versions.stream().map(each -> each.with(TaskMarks.of(each.grade(), options))).toList(),
            options.homework);
    }

    /** Returns this lab with its marks decided anew. */
    LabRecord deciding(List<Version> newVersions) {
        var marks = new LabRecord(schema, lab, position, options, newVersions, this.marks, runs).rules().decide();
        return new LabRecord(schema, lab, position, options, newVersions, marks, runs);
    }

    /** Adds the versions that are new. One that is already here gets its new results, unless their run wasn't completed. */
    LabRecord after(String source, Options newOptions, List<Grade> grades) {
        var number = runs.isEmpty() ? 1 : runs.getLast().number + 1;
        var all = new ArrayList<>(versions.stream().filter(old -> !isGone(old.grade(), grades)).toList());
        var kept = all.size();
        for (var grade : grades) {
            IntStream.range(0, all.size()).filter(i -> !all.get(i).inherited() && all.get(i).grade().isSameVersion(grade))
                .findFirst().ifPresentOrElse(i -> all.set(i, all.get(i).with(grade.orEarlier(all.get(i).grade()))),
                    () -> all.add(new Version(grade, Version.Credit.of(List.of()), number, false)));
        }
        var run = new Run(number, source, options, all.size() > kept || !newOptions.equals(options));
        var isRepeated = !run.hasChanged && !runs.isEmpty() && !runs.getLast().hasChanged && runs.getLast().source.equals(source);
        return new LabRecord(schema, lab, position, newOptions, all, marks,
            isRepeated ? runs : Stream.concat(runs.stream(), Stream.of(run)).toList());
    }

    /** The row of a stray or damaged file lasts only until its folder is graded without that file. */
    private static boolean isGone(Grade old, List<Grade> grades) {
        var isStray = old.isRejected() && !old.origin().fromPlatform();
        return !old.hasResults() && grades.stream().noneMatch(old::isSameVersion) && grades.stream().map(Grade::origin)
            .anyMatch(now -> now.folder().equals(old.origin().folder()) && (isStray || now.file().equals(old.origin().file())));
    }

    public Optional<Run> lastRunOf(String source) {
        return runs.reversed().stream().filter(run -> run.source.equals(source)).findFirst();
    }

    /** Takes back a run's versions, and the options that it has set, unless a later run has set others. */
    LabRecord without(Run run) {
        var later = runs.stream().filter(each -> each.number > run.number).toList();
        var left = versions.stream().filter(version -> version.run() != run.number).toList();
        var isRestored = run.before.countsTasks != null && later.stream().allMatch(each -> each.before.equals(options));
        var others = runs.stream().filter(each -> !each.equals(run)).map(each -> isRestored && later.contains(each)
            ? new Run(each.number, each.source, run.before, each.hasChanged) : each).toList();
        return new LabRecord(schema, lab, position, isRestored ? run.before : options, left, marks, others);
    }
}
