package brokerfromscratch.testkit.shell;

import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps log lines out of the line that is being typed, until {@code warnings()} prints them. A broker's errors pass, because they
 * may come from the learner's code. So does what a broker repairs in its files, and what its classes log when you call them.
 * If a Streams program ends with an exception that no command will report, that is printed immediately, too.
 *
 * <p>slf4j-simple has no appenders. It prints a line to {@code System.err}, then a stack trace, and then flushes.
 */
public final class Warnings extends PrintStream {
    private static final Pattern LOGGED = Pattern.compile("(?s)\\[.*?] (WARN|ERROR) (\\S+) - (.*)");
    private static final Pattern ABOUT_FILES = Pattern.compile("minibroker\\.(log|segment)\\..*");
    private static final Pattern COUNTER = Pattern.compile("correlation id \\d+|\\d+ attempts");
    /** What KafkaStreams logs before it shuts down. By default, its client id is the application's id and a UUID. */
    private static final Pattern STREAMS_ENDS = Pattern.compile(
        "KafkaStreams: stream-client \\[(.*?)(?:-[0-9a-f-]{36})?] Encountered the following exception during processing");
    private static final ThreadLocal<Throwable> REPORTED = new ThreadLocal<>();
    private static final int MOST_KEPT = 20;
    private static final Map<String, String> KEPT = new LinkedHashMap<>();          // by their text without counters

    private final Thread shell = Thread.currentThread();
    private final ThreadLocal<String> held = new ThreadLocal<>();                   // the line that a thread is logging

    private Warnings(PrintStream terminal) {
        super(terminal, true, Charset.forName(System.getProperty("stderr.encoding")));
    }

    /** Begins to hold warnings back, and to report stopped brokers. JShell calls this before any class has a logger. */
    public static void holdBack() {
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        System.setErr(new Warnings(System.err));
        Thread.setDefaultUncaughtExceptionHandler(StoppedBroker::threadDied);
    }

    @Override
    public void println(String line) {
        var logged = LOGGED.matcher(String.valueOf(line));
        if (logged.matches() && isHeldBack(logged.group(1), logged.group(2))) {
            held.set(logged.group(2).replaceFirst(".*\\.", "") + ": " + logged.group(3));
        } else {
            Screen.status("");
            super.println(line);
        }
    }

    private boolean isHeldBack(String level, String logger) {
        var isFromTypedCall = Thread.currentThread() == shell || Command.isInside();
        return logger.startsWith("org.apache.")
            || level.equals("WARN") && !isFromTypedCall && !ABOUT_FILES.matcher(logger).matches();
    }

    /** A stack trace comes this way, beginning with the exception itself. */
    @Override
    public void println(Object line) {
        if (held.get() == null) {
            super.println(line);
        } else if (line instanceof Throwable thrown) {
            var program = STREAMS_ENDS.matcher(held.get());
            if (program.lookingAt() && thrown != REPORTED.get()) {
                Screen.say("%s ends with %s%nwarnings() may say more", program.group(1), inWords(thrown));
            }
            held.set(held.get() + " " + inWords(thrown));
        }
    }

    /** Notes that a command will report this exception of a Streams program, which the calling thread is about to log. */
    static void markReported(Throwable thrown) {
        REPORTED.set(thrown);
    }

    @Override
    public void flush() {
        if (held.get() != null) {
            keep(held.get());
            held.remove();
        }
        super.flush();
    }

    private static synchronized void keep(String line) {
        KEPT.put(COUNTER.matcher(line).replaceAll(""), line);
        if (KEPT.size() > MOST_KEPT) {
            KEPT.remove(KEPT.keySet().iterator().next());
        }
    }

    /** Returns the newest different warnings, and forgets them. */
    static synchronized List<String> take() {
        var lines = List.copyOf(KEPT.values());
        KEPT.clear();
        return lines;
    }

    /** Returns an exception and its causes, one in each line. */
    static String inWords(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
            .map(each -> each.getClass().getSimpleName() + ": "
                + String.valueOf(each.getMessage()).lines().findFirst().orElse(""))
            .collect(Collectors.joining(System.lineSeparator() + "  caused by "));
    }
}
