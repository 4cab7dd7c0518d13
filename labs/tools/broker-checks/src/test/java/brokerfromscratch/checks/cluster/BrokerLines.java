package brokerfromscratch.checks.cluster;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.simple.SimpleLogger;
import org.slf4j.spi.LocationAwareLogger;

/** Collects what simulated brokers log about partitions and lost records, until it is closed. Tests have logging switched off. */
final class BrokerLines implements AutoCloseable {
    private static final List<String> LOGGERS = List.of("minibroker.changes.ChangeLog", "minibroker.LostLogs",
            "minibroker.directories.CutRecords", "minibroker.quorum.QuorumJournal");

    private final PrintStream original = System.err;
    private final Map<Logger, Integer> originalLevels = new LinkedHashMap<>();
    private final List<String> lines = new ArrayList<>();

    /** @param listener receives each line, too */
    BrokerLines(Consumer<String> listener) {
        this(LOGGERS, listener);
    }

    /** Collects the lines of other loggers. */
    BrokerLines(List<String> loggers, Consumer<String> listener) {
        var simulation = Thread.currentThread();
        loggers.stream().map(LoggerFactory::getLogger)
                .forEach(logger -> originalLevels.put(logger, swapLevel(logger, LocationAwareLogger.INFO_INT)));
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                if (Thread.currentThread() == simulation) {
                    lines.add(line);
                    listener.accept(line.substring(line.indexOf(" - ") + 3));
                } else {
                    original.println(line);
                }
            }
        });
    }

    /** SLF4J's simple logger reads its level only once, and has no method that changes it. */
    private static int swapLevel(Logger logger, int level) {
        try {
            var field = SimpleLogger.class.getDeclaredField("currentLogLevel");
            field.setAccessible(true);
            var before = field.getInt(logger);
            field.setInt(logger, level);
            return before;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a live view of the lines. */
    List<String> all() {
        return lines;
    }

    @Override
    public void close() {
        System.setErr(original);
        originalLevels.forEach(BrokerLines::swapLevel);
    }
}
