package brokerfromscratch.lab.steps;

import brokerfromscratch.lab.LabException;
import java.nio.file.Path;

/**
 * A wrong answer from {@code solutions/NN-name/answers/mistakes}: a plausible mistake as a small change to the finished
 * code, and the check that catches it. {@code lab author verify} tests this; {@code lab break} and {@code lab diagnose} start a
 * broker with the mistake.
 *
 * @param seen     the mistake in words; if it is from a public issue, that source follows in parentheses
 * @param step     the step that it belongs to
 * @param file     the file's name
 * @param replace  a text that is in this file exactly once
 * @param with     the text that replaces it
 * @param caughtBy {@code Class.method} of the check; for the small broker also {@code --rules} or {@code --schedule MOVES}
 * @param message  a part of that check's message, or {@code must-NAME} if the failure names another requirement than the check
 * @param breaks   the broken invariant, in the words of the chapter
 * @param evidence where the mistake can be seen, for example in a file; null if {@code diagnose} cannot use it
 * @param task     the piece's name, if this is a wrong answer to a task of the small broker. The task's quick tests catch it, and
 *                 {@code replace} applies to its unindented body, so it needs no step, file or check
 * @param body     the complete wrong answer to that task, instead of {@code replace} and {@code with}
 */
public record Mistake(String seen, int step, String file, String replace, String with, String caughtBy, String message,
        String breaks, String evidence, String task, String body) {

    public Mistake(String seen, int step, String file, String replace, String with, String caughtBy, String message,
            String breaks, String evidence) {
        this(seen, step, file, replace, with, caughtBy, message, breaks, evidence, null, null);
    }

    public static Mistake read(Path yaml) {
        return YamlFile.read(yaml, Mistake.class);
    }

    /** Returns the finished file with this mistake. */
    public String applyTo(String source, Path yaml) {
        var at = source.indexOf(replace);
        if (at < 0 || source.indexOf(replace, at + 1) >= 0) {
            throw new LabException("%s: the text to replace is %s in %s, but must be there exactly once"
                    .formatted(yaml, at < 0 ? "nowhere" : "more than once", task == null ? file : "the task's body"));
        }
        return source.substring(0, at) + with + source.substring(at + replace.length());
    }
}
