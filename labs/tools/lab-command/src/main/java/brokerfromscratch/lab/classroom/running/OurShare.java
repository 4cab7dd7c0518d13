package brokerfromscratch.lab.classroom.running;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much of a small broker is our code. That matters if the class was asked for an original design.
 *
 * @param percent       of the project's longer lines; 0 if it's a quarter or less
 * @param isAroundTasks true if the project has tasks for the reader, so that the rest of it is meant to be ours
 * @param printedSteps  the steps without such a task that have the code which the book prints
 */
public record OurShare(long percent, boolean isAroundTasks, List<Integer> printedSteps) {
    public static final OurShare NONE = new OurShare(0, false, List.of());

    /** Returns a sentence with the percentage, if there is one. */
    public Optional<String> inWords() {
        var reason = isAroundTasks ? "The course provides the code around the tasks, so " : "";
        return percent == 0 ? Optional.empty() : Optional.of(reason + percent + "% of the project's longer lines are ours.");
    }

    List<String> notes() {
        return Stream.concat(LabScorer.note("Has our code, which the book's guided way prints", printedSteps), inWords().stream())
            .toList();
    }
}
