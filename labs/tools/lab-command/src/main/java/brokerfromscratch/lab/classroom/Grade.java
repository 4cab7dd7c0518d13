package brokerfromscratch.lab.classroom;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A row of the table.
 *
 * @param scores  by step; empty if it was not graded, which is not the same as no points
 * @param failure the first one, in words; may be empty
 */
record Grade(Submission submission, State state, Map<Integer, Score> scores, String failure, List<String> notes) {
    /** The key of the moment in {@link #scores}. */
    static final int MOMENT = 0;

    enum State {
        CORE_GREEN, INCOMPLETE, NOT_GRADED, RUN_AGAIN;

        String inWords() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    record Score(int points, int maxPoints) {
        boolean isGreen() {
            return points > 0 && points == maxPoints;
        }

        String inWords() {
            return points + " of " + maxPoints;
        }
    }

    static Grade without(Submission submission, State state, String why) {
        return new Grade(submission, state, Map.of(), why, submission.notes());
    }

    Optional<Score> score(int step) {
        return Optional.ofNullable(scores.get(step));
    }

    Optional<Score> total() {
        return scores.values().stream()
            .reduce((one, other) -> new Score(one.points + other.points, one.maxPoints + other.maxPoints));
    }

    /** Returns {@code 1 2 4}. */
    String greenSteps() {
        return scores.keySet().stream().filter(step -> step != MOMENT && scores.get(step).isGreen()).map(String::valueOf)
            .collect(Collectors.joining(" "));
    }
}
