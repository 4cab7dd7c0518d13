package brokerfromscratch.lab.check;

import brokerfromscratch.lab.steps.LabFile;
import java.io.Serializable;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the process of the learner's code is asked to do. Plain values: it crosses between processes.
 *
 * @param sources    the source folder to compile; null if a process before this one has compiled it already
 * @param finished   the source folder of the finished layer, whose files are used instead of open ones
 * @param signatures a file, or null
 * @param replaced   steps that are open, or treated so: while others are checked, their files are the finished ones
 * @param over       the checks that have run already, in a process before this one
 * @param red        the steps of those among them that are requirements and did not pass
 * @param limitMs    for a check; 0 for none
 * @param seed       the only seed to run; null for all
 */
record RunnerRequest(LabFile lab, String sources, String finished, String checks, String signatures, String work,
        Set<String> only, CheckJob.When moment, Set<Integer> replaced, Set<String> over, Set<Integer> red, long limitMs,
        Long seed, Judge judge)
        implements Serializable {

    /** The numbers of the core steps. */
    Set<Integer> core() {
        return numbers(LabFile.Kind.core).collect(Collectors.toSet());
    }

    /** The numbers of all steps, in the order in which they are checked. */
    List<Integer> steps() {
        return judge.inOrder(Stream.concat(numbers(LabFile.Kind.core), numbers(LabFile.Kind.stretch)));
    }

    private Stream<Integer> numbers(LabFile.Kind kind) {
        return lab.steps().stream().filter(step -> step.kind() == kind).map(LabFile.Step::number);
    }
}
