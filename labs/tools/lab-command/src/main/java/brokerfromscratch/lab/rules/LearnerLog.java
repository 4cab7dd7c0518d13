package brokerfromscratch.lab.rules;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Receives what the learner's code logs with SLF4J in the process of the quick tests. It's separate from {@code System.err},
 * so log lines neither count toward the limit on printing nor push printed lines out of a report.
 */
final class LearnerLog extends PrintStream {
    private static final Pattern FRAME_OF_OTHERS = Pattern.compile(
        "\\s+at (java\\.|jdk\\.|org\\.junit\\.|brokerfromscratch\\.|ownbroker\\.checks\\.).*");

    private final Consumer<String> lines;

    private LearnerLog(Consumer<String> lines) {
        super(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        this.lines = lines;
    }

    /** Turns on all loggers but Kafka's. The rest are the learner's, because neither our code nor the tests log anything. */
    static void sendTo(Consumer<String> lines) {
        Map.of("defaultLogLevel", "info", "log.org.apache.kafka", "off", "showThreadName", "false", "showShortLogName", "true",
            "cacheOutputStream", "true").forEach((name, value) -> System.setProperty("org.slf4j.simpleLogger." + name, value));
        var original = System.err;
        System.setErr(new LearnerLog(lines));
        LoggerFactory.getILoggerFactory();          // it starts now, and keeps this stream
        System.setErr(original);
    }

    @Override
    public void println(String message) {
        message.lines().forEach(lines);
    }

    /** A stack trace arrives here, line by line. */
    @Override
    public void println(Object line) {
        if (!FRAME_OF_OTHERS.matcher(String.valueOf(line)).matches()) {
            println(String.valueOf(line));
        }
    }
}
