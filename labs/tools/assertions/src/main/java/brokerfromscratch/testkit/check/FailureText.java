package brokerfromscratch.testkit.check;

import java.util.ConcurrentModificationException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Describes a failed check as a map of texts: kind, message, expected, got, suspicion, broken, timeout, unreadable. */
public final class FailureText {
    private static final String TODO = "minibroker.runtime.TodoError";

    private FailureText() {}

    /**
     * Returns the texts, some of which may be missing. The kind is {@code todo}, {@code skipped}, {@code check},
     * {@code assertion} or {@code error}.
     */
    public static Map<String, String> of(Throwable failure) {
        var text = new LinkedHashMap<String, String>();
        var todo = todoIn(failure);
        if (todo != null) {
            text.put("kind", "todo");
            text.put("message", todo);
        } else if (failure instanceof TestAbortedException) {
            text.put("kind", "skipped");
            text.put("message", failure.getMessage().replaceFirst("^Assumption failed: ", ""));
        } else if (failure instanceof CheckFailure check) {
            text.put("kind", "check");
            text.put("message", check.what());
            text.put("suspicion", check.suspicion());
            putValues(text, check);
        } else if (failure instanceof AssertionFailedError assertion && assertion.isExpectedDefined()) {
            text.put("kind", "assertion");
            text.put("message", what(assertion.getMessage()));
            putValues(text, assertion);
        } else {
            text.put("kind", failure instanceof AssertionError ? "assertion" : "error");
            text.put("message", failure instanceof AssertionError && failure.getMessage() != null ? failure.getMessage().strip()
                : asError(failure));
        }
        BrokenRequirement.of(failure).ifPresent(name -> text.put("broken", name));
        text.put("timeout", String.valueOf(isTimeout(failure)));
        text.put("unreadable", String.valueOf(failure instanceof UnreadableFile));
        return text;
    }

    /** True if something did not happen in time, which a busy computer can cause. A wrong result has other causes. */
    private static boolean isTimeout(Throwable failure) {
        var causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(20).toList();
        return causes.stream().noneMatch(AssertionError.class::isInstance)
            && causes.stream().anyMatch(cause -> cause.getClass().getSimpleName().contains("Timeout"));
    }

    private static void putValues(Map<String, String> text, AssertionFailedError failure) {
        text.put("expected", failure.getExpected().getStringRepresentation());
        text.put("got", failure.getActual() == null ? "nothing" : failure.getActual().getStringRepresentation());
    }

    /**
     * Returns the todo text if the cause of the failure is a part that is not written yet, even if another process reported
     * it.
     */
    private static String todoIn(Throwable failure) {
        var depth = 0;
        for (var cause = failure; cause != null && depth++ < 20; cause = cause.getCause()) {
            if (cause.getClass().getName().equals(TODO)) {
                return cause.getMessage();
            }
            var said = todoIn(String.valueOf(cause.getMessage()));
            if (said != null) {
                return said;
            }
        }
        return null;
    }

    /** Returns the todo text in the output of a broker process, or null if there is none. */
    public static String todoIn(String printed) {
        var at = printed.indexOf(TODO + ": ");
        return at < 0 ? null : printed.substring(at + TODO.length() + 2).lines().findFirst().orElse("");
    }

    /** Returns AssertJ's description, which is in brackets before the values, or else the first line of the message. */
    private static String what(String message) {
        if (message == null || message.isBlank()) {
            return "another value was expected";
        }
        var end = message.indexOf(']');
        var words = message.startsWith("[") && end > 0 ? message.substring(1, end) : message;
        return words.strip().lines().findFirst().filter(line -> !line.startsWith("expected:"))
            .orElse("another value was expected").replaceAll(" ==> expected.*", "");
    }

    private static String asError(Throwable failure) {
        if (failure instanceof StackOverflowError) {
            return "your code calls itself again and again, until the stack is full (StackOverflowError)";
        }
        if (failure instanceof ConcurrentModificationException) {
            return "a collection was changed while a loop was going over it (ConcurrentModificationException)";
        }
        if (failure instanceof ExceptionInInitializerError && failure.getCause() != null) {
            return asError(failure.getCause()) + " (while the class was initialized)";
        }
        var name = failure.getClass().getSimpleName();
        var message = failure.getMessage();
        return message == null || message.isBlank() ? name : name + ": " + message.strip();
    }
}
