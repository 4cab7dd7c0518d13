package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the task that a learner has typed, as {@code originalOf}, {@code Sequences.originalOf} or {@code 33-original}. */
public record TaskNames(List<Piece> tasks) {
    /**
     * Returns the task that was typed where a lab could stand. A word that is neither gets the list of tasks if it looks like a
     * method, and is otherwise left to the list of labs.
     */
    public static Optional<Piece> inPlaceOfLab(String typedOrNull, Course course) {
        if (typedOrNull == null || course.find(typedOrNull).isPresent() || !course.ownBrokerLabs().get(0).exists()) {
            return Optional.empty();
        }
        var names = new TaskNames(course.ownBroker().pieces().tasks());
        return Optional.of(typedOrNull).filter(typed -> names.knows(typed) || typed.matches(".*[a-z][A-Z.].*"))
            .map(typed -> names.find(typed, "instead of '" + typed + "', name a lab or one of these tasks"));
    }

    public boolean knows(String typed) {
        return !matching(typed).isEmpty();
    }

    /** @param complaint begins the error, which lists the candidates, if the name doesn't fit exactly one task */
    public Piece find(String typed, String complaint) {
        var found = matching(typed);
        if (found.size() != 1) {
            throw new WrongUse(Paragraph.indented("", complaint + ": "
                + (found.isEmpty() ? tasks : found).stream().map(Verdict::titleOf).collect(Collectors.joining(", "))));
        }
        return found.get(0);
    }

    public List<Piece> matching(String typed) {
        return tasks.stream().filter(task -> Stream.of(task.id(), task.task().method(), Verdict.titleOf(task))
            .anyMatch(typed::equalsIgnoreCase)).toList();
    }
}
