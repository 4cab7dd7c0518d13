package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.LabException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something about a project that only the learner can explain. {@link ProjectCheck} finds it.
 *
 * @param lines the file and what is wrong with it, and then the remedy
 */
public record Mishap(Kind kind, List<String> lines) {
    public enum Kind {
        NEWER_RELEASE, CONFLICT, UNWRITABLE_TEXT, MOVED_CLASS, SECOND_COPY,
        LOST_RECORD, MISSING_CLASS, AHEAD_OF_RECORD, OTHER_DESIGN, EMPTIED
    }

    static Mishap of(Kind kind, String... paragraphs) {
        return new Mishap(kind, Stream.of(paragraphs).map(NextStep::wrapped).flatMap(String::lines).toList());
    }

    /** Returns true if {@code lab start 33 2} may run, because it says where the project is meant to be. */
    boolean yieldsToNamedStep() {
        return switch (kind) {
            case LOST_RECORD, MISSING_CLASS, AHEAD_OF_RECORD, OTHER_DESIGN, EMPTIED -> true;
            case NEWER_RELEASE, CONFLICT, UNWRITABLE_TEXT, MOVED_CLASS, SECOND_COPY -> false;
        };
    }

    public String text() {
        return String.join(System.lineSeparator(), lines);
    }

    /** Ends the command. */
    public void refuse() {
        throw new LabException("nothing has changed." + System.lineSeparator() + text());
    }
}
