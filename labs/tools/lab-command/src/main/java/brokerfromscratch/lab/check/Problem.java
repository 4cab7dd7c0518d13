package brokerfromscratch.lab.check;

import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The reason why no check could run.
 *
 * @param lines   the message; the first line has file and line number
 * @param inShort the same for a screen with little room
 */
public record Problem(Kind kind, List<String> lines, String inShort) implements Serializable {
    public enum Kind {
        DOES_NOT_COMPILE, FILE_MISSING, WRONG_PACKAGE, MEMBER_CHANGED, NOT_YOURS, CHECKS_DO_NOT_COMPILE, CANNOT_BEGIN,
        /** Only {@code lab watch} shows it, see {@link LabReport#withUnreadableFileAsProblem}. */
        FILE_UNREADABLE
    }

    public Problem {
        lines = List.copyOf(lines);
    }

    public Problem(Kind kind, List<String> lines) {
        this(kind, lines, String.join("\n", lines));
    }

    public String heading() {
        return switch (kind) {
            case DOES_NOT_COMPILE -> "Your code does not compile yet";
            case CHECKS_DO_NOT_COMPILE -> "The checks do not compile with your code";
            case FILE_MISSING -> "One of the lab's files is missing";
            case WRONG_PACKAGE -> "A file has the wrong package";
            case MEMBER_CHANGED -> "Something that other code uses has changed";
            case NOT_YOURS -> "One of the lab's classes is missing";
            case CANNOT_BEGIN -> "A file or folder that the checks need cannot be used";
            case FILE_UNREADABLE -> "Your file cannot be read yet";
        };
    }

    /** Returns the indented lines below the heading. */
    public List<String> details() {
        var advice = Stream.of("Don't change the checks in src/test/java; `git diff` shows if one has changed.")
            .filter(any -> kind == Kind.CHECKS_DO_NOT_COMPILE);
        return Stream.concat(lines.stream(), advice).map("  "::concat).toList();
    }
}
