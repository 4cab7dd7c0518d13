package brokerfromscratch.lab.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the learner's lines in stack traces. */
public final class LearnerStackTrace {
    private static final int LINES_SHOWN = 4;

    private final Set<String> classes;

    /** @param classes names of all classes that the learner's sources were compiled to */
    public LearnerStackTrace(Set<String> classes) {
        this.classes = classes;
    }

    /** {@code Segment.recover, Segment.java:210}, innermost first. */
    public List<String> in(StackTraceElement[] stack) {
        return all(stack).stream().limit(LINES_SHOWN).toList();
    }

    /** The same, but a deep stack loses its inner lines, which change all the time while a loop runs. */
    public List<String> outermostIn(StackTraceElement[] stack) {
        var lines = all(stack);
        return lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size());
    }

    private List<String> all(StackTraceElement[] stack) {
        var lines = new LinkedHashSet<String>();
        for (var frame : stack) {
            if (classes.contains(frame.getClassName()) && frame.getLineNumber() > 0) {      // random calls add code without lines
                lines.add(show(frame));
            }
        }
        return List.copyOf(lines);
    }

    /** Returns the learner's lines of a failure. The lines of its innermost cause come first. */
    public List<String> in(Throwable failure) {
        var chain = new ArrayList<Throwable>();
        for (var cause = failure; cause != null && chain.size() < 20; cause = cause.getCause()) {
            chain.add(0, cause);
        }
        return chain.stream().map(cause -> in(cause.getStackTrace())).filter(lines -> !lines.isEmpty()).findFirst()
            .orElse(List.of());
    }

    /** Returns the lines of another thread that runs the learner's code, for example a broker's thread. */
    public List<String> busyElsewhere() {
        return Thread.getAllStackTraces().entrySet().stream().filter(each -> each.getKey().getState() == Thread.State.RUNNABLE)
            .map(each -> in(each.getValue())).filter(lines -> !lines.isEmpty()).findFirst().orElse(List.of());
    }

    /** Returns the line of the learner's code that a thread is running, or else any line outside of the JDK. */
    Optional<String> placeOf(Thread thread) {
        var stack = thread.getStackTrace();
        return in(stack).stream().findFirst().or(() -> Arrays.stream(stack).filter(frame -> !isOfJdk(frame)).findFirst()
            .map(LearnerStackTrace::show));
    }

    private static boolean isOfJdk(StackTraceElement frame) {
        return List.of("java.", "jdk.", "sun.").stream().anyMatch(frame.getClassName()::startsWith);
    }

    private static String show(StackTraceElement frame) {
        var simple = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1).replaceAll("\\$\\d+$", "")
            .replace('$', '.');
        var method = frame.getMethodName().startsWith("lambda$") ? frame.getMethodName().split("\\$")[1] : frame.getMethodName();
        return "%s.%s, %s:%d".formatted(simple, method.equals("<init>") ? "new" : method, frame.getFileName(),
            frame.getLineNumber());
    }
}
