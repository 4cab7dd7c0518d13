package brokerfromscratch.brokers;

import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds the stack traces of open stubs in the output of one {@link ProgramNode}. Not thread-safe. */
public final class StubTraces {
    private static final Pattern THROWN = Pattern.compile("UnsupportedOperationException: Your turn: (\\w+)");
    private static final Pattern FRAME = Pattern.compile("\\s+(at .*|\\.\\.\\. \\d+ more)");

    private final Consumer<Stub> listener;
    private boolean isInTrace;

    /** A task's method that the learner hasn't written yet. */
    public record Stub(String method) {
        /** @param command what the learner types to run their own broker, such as {@code ./lab jshell 33} */
        public String inWords(String command) {
            return "Your broker stopped at %s, which is not written yet. To run ours instead: %s --finished"
                .formatted(method, command);
        }
    }

    /** @param listener is called each time that the program reaches a stub */
    public StubTraces(Consumer<Stub> listener) {
        this.listener = listener;
    }

    /** Reads the next line, and returns true if it belongs to such a trace. */
    public boolean takes(String line) {
        var thrown = THROWN.matcher(line);
        if (thrown.find()) {
            isInTrace = true;
            listener.accept(new Stub(thrown.group(1)));
        } else if (!FRAME.matcher(line).matches()) {
            isInTrace = false;
        }
        return isInTrace;
    }
}
