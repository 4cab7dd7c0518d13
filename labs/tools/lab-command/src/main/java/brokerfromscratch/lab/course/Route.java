package brokerfromscratch.lab.course;

import java.util.List;

/**
 * A few labs that lead to an end, in the order in which to do them.
 *
 * @param name  as in {@code lab --route short}
 * @param title as in the middle of a sentence
 * @param end   the words of the command that follows the last lab
 * @param shows what that command does
 */
public record Route(String name, String title, List<String> labs, String end, String shows) {
    public boolean isFinished(Progress progress) {
        return labs.stream().allMatch(lab -> progress.lab(lab).isFinished());
    }
}
