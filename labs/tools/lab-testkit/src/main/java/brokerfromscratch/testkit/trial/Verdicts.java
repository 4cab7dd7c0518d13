package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.check.CheckFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** What both judges need: the learner's changed classes, and failures that point at the learner's lines. */
final class Verdicts {
    private static final int LONGEST_LINE = 200;

    private Verdicts() {}

    /** Returns the names of the classes whose files the learner has changed or added. {@code lab} lists them as it compiles. */
    static List<String> changedClasses() {
        try (var list = Verdicts.class.getResourceAsStream("/changed-classes.txt")) {
            return new String(list.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param causeOrNull its lines in the learner's classes become the failure's */
    static CheckFailure failure(String story, String expected, String got, String advice, Throwable causeOrNull) {
        var failure = new CheckFailure(story, expected, got, advice);
        failure.setStackTrace(Stream.ofNullable(causeOrNull).flatMap(cause -> Stream.of(cause.getStackTrace()))
            .filter(Verdicts::isLearners).toArray(StackTraceElement[]::new));
        return failure;
    }

    static boolean isLearners(StackTraceElement frame) {
        return changedClasses().contains(frame.getClassName().replaceFirst("\\$.*", ""));
    }

    /** Returns an assertion's message, or the name of another exception and of its cause. */
    static String inOneLine(Throwable failure) {
        if (!(failure instanceof AssertionError)) {
            var length = failure instanceof IllegalArgumentException ? LONGEST_LINE : LONGEST_LINE / 3;     // it names what fits
            return failure.getClass().getSimpleName() + (failure.getCause() != null ? " after " + inOneLine(failure.getCause())
                : failure.getMessage() == null ? "" : ": " + shortened(failure.getMessage(), length));
        }
        return shortened(String.valueOf(failure.getMessage()).replaceFirst("(?s)\\. It has seen.*", ""), LONGEST_LINE);
    }

    private static String shortened(String text, int length) {
        var line = text.strip().replaceAll("\\s+", " ").replaceAll("\\b(java|org)\\.([a-z]+\\.)+", "");
        return line.length() <= length ? line : line.substring(0, Math.max(1, line.lastIndexOf(' ', length))) + " ...";
    }
}
