package brokerfromscratch.lab.check;

import java.io.Serializable;
import java.util.List;

/**
 * The reason why no check could run.
 *
 * @param lines the message; the first line has file and line number
 */
public record Problem(Kind kind, List<String> lines) implements Serializable {
    public enum Kind {
        DOES_NOT_COMPILE, FILE_MISSING, WRONG_PACKAGE, MEMBER_CHANGED, NOT_YOURS, CHECKS_DO_NOT_COMPILE, CANNOT_BEGIN
    }

    public Problem {
        lines = List.copyOf(lines);
    }
}
