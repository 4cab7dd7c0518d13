package brokerfromscratch.checks.cluster;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Collects what the brokers in this JVM log about share groups, until it is closed. See {@code simplelogger.properties}. */
final class QueueWarnings implements AutoCloseable {
    private static final String SUBJECT = "share group " + SimulatedQueue.GROUP + " ";
    private static final Pattern FAILED = Pattern.compile("offsets (\\d+) to (\\d+) of (\\S+), because .*delivery.count.limit");
    private static final Pattern TRUNCATED = Pattern.compile("had reached offset (\\d+) of (\\S+),.* from offset (\\d+) on");

    private final PrintStream before = System.err;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    QueueWarnings() {
        System.setErr(new PrintStream(bytes, true, StandardCharsets.UTF_8));
    }

    /** Returns each line from its verb on. */
    List<String> lines() {
        return text().lines().filter(line -> line.contains(SUBJECT))
                .map(line -> line.substring(line.indexOf(SUBJECT) + SUBJECT.length())).toList();
    }

    private String text() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    boolean sayThatItFailed(String partition, long offset) {
        return FAILED.matcher(text()).results().anyMatch(line -> line.group(3).equals(partition)
                && Long.parseLong(line.group(1)) <= offset && offset <= Long.parseLong(line.group(2)));
    }

    boolean sayThatItWasTruncated(String partition, long offset) {
        return TRUNCATED.matcher(text()).results().anyMatch(line -> line.group(2).equals(partition)
                && Long.parseLong(line.group(3)) <= offset && offset < Long.parseLong(line.group(1)));
    }

    @Override
    public void close() {
        System.setErr(before);
        text().lines().filter(line -> !line.contains(SUBJECT)).forEach(before::println);
    }
}
