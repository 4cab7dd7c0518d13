package brokerfromscratch.lab.rules;

import brokerfromscratch.lab.pieces.Piece;
import java.util.List;

/**
 * The result of one task's quick tests, or of one test of printed code.
 *
 * @param task      null for a test of printed code
 * @param title     the task's method, such as {@code Election.voteFor}, or the test's name
 * @param tests     in the order in which they ran; empty if the project doesn't compile, or the task has no test
 * @param isReached true if the project goes task by task, and has been given this task
 */
public record Verdict(Piece task, String title, List<Test> tests, boolean isReached) {
    public Verdict(Piece task, String title, List<Test> tests) {
        this(task, title, tests, false);
    }

    /** If the tests of a task end differently, the first of these kinds counts. */
    public enum Kind {
        FAILED,
        /** A test met the task's own stub. */
        OPEN,
        /** A test met the stub of another task. */
        NEEDS_TASK,
        /** The project hasn't reached the task, has another design, or doesn't compile. */
        CANNOT_RUN,
        PASSED
    }

    /**
     * @param story the situation and what went wrong; for a stub, its file and line; for a skipped test, what it needs
     * @param stub  the task whose stub the test met, or null
     */
    public record Test(String title, Kind kind, List<String> story, Piece stub) {}

    public static String titleOf(Piece task) {
        return task.file().replace(".java", "." + task.task().method());
    }

    public Kind kind() {
        return decisive().kind();
    }

    /** Returns true if the tests should have run, but lack a member of ours, which the learner has probably renamed. */
    public boolean isUntested() {
        return isReached && !tests.isEmpty() && kind() == Kind.CANNOT_RUN;
    }

    /** Continues a sentence that begins with the title. */
    public String whyUntested() {
        var missing = decisive().story().get(0).replaceFirst("^needs ", "");
        return " wasn't tested, because " + (missing.equals(title) ? "this method" : missing) + " is missing";
    }

    /** Returns the first test whose result is also the task's. */
    public Test decisive() {
        return tests.stream().reduce((first, other) -> other.kind().compareTo(first.kind()) < 0 ? other : first)
            .orElse(new Test(title, Kind.CANNOT_RUN, List.of("needs a quick test"), null));
    }

    /** Returns the verdict in one line, without the story. */
    public String inWords() {
        var test = decisive();
        return switch (test.kind()) {
            case PASSED -> "ok      " + title
                + (task == null ? "" : ": " + tests.size() + (tests.size() == 1 ? " test" : " tests"));
            case FAILED -> "FAILED  " + (task == null ? "" : title + ": ") + test.title();
            case OPEN -> "open    " + title + " is not written yet: " + test.story().get(0);
            case NEEDS_TASK -> "waits   " + title + (task == null ? ":" : "") + " needs " + titleOf(test.stub()) + " first: "
                + test.story().get(0);
            case CANNOT_RUN -> isUntested() ? "skipped " + title + whyUntested() : "later   " + title;
        };
    }
}
