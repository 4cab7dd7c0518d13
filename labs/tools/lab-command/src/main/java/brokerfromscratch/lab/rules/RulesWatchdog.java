package brokerfromscratch.lab.rules;

import brokerfromscratch.lab.check.CheckTime;
import brokerfromscratch.lab.check.LearnerStackTrace;
import brokerfromscratch.lab.check.RunnerMessage;
import brokerfromscratch.lab.rules.QuickTest.Result;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Fails a quick test that takes too long or prints too much, and then ends the process, because Java cannot stop a thread. The
 * tests run on the thread that creates this object.
 */
final class RulesWatchdog {
    /** For the time in the learner's code, as on an idle computer. */
    private static final int LIMIT_SECONDS = 3;
    /** The same for the whole test, which may have to load Kafka's classes or compile a stand-in. */
    private static final int TEST_LIMIT_SECONDS = 15;
    private static final int PRINTED_LIMIT_MB = 5;
    private static final int SENT_BYTES = 4_000;
    private static final int SENT_LOG_LINES = 10;
    private static final int RESERVE_BYTES = 4_000_000;
    private static final long PERIOD_MS = 100;

    private final Consumer<RunnerMessage> send;
    private final Runnable end;
    private final Thread testThread = Thread.currentThread();
    private final AtomicReference<Running> running = new AtomicReference<>();       // null between tests
    private volatile byte[] reserve;                // is freed to report a full heap

    /** Only the watchdog's thread uses the times. */
    private final class Running {
        final LearnerStackTrace learner;
        final AtomicLong printed = new AtomicLong();
        final AtomicLong loggedLines = new AtomicLong();
        private final CheckTime time = new CheckTime();
        private long nanos;
        private long learnersNanos;

        Running(LearnerStackTrace learner) {
            this.learner = learner;
        }

        /** Charges the time since the last sample to the code that is running now. */
        boolean isTooSlow() {
            var passed = time.nanos() - nanos;
            nanos += passed;
            if (passed > 0 && !isLoadingClass() && !places().isEmpty()) {
                learnersNanos += passed;
            }
            return learnersNanos >= TimeUnit.SECONDS.toNanos(LIMIT_SECONDS)
                || nanos >= TimeUnit.SECONDS.toNanos(TEST_LIMIT_SECONDS);
        }

        private boolean isLoadingClass() {
            return Stream.of(testThread.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("loadClass"));
        }

        /** Returns the learner's lines that are running, on the test's thread or else on another. */
        List<String> places() {
            var own = learner.outermostIn(testThread.getStackTrace());
            return own.isEmpty() ? learner.busyElsewhere() : own;
        }
    }

    RulesWatchdog(Consumer<RunnerMessage> send, Runnable end) {
        this.send = send;
        this.end = end;
        Executors.newSingleThreadScheduledExecutor(task -> {
            var thread = new Thread(task, "watchdog");
            thread.setDaemon(true);
            return thread;
        }).scheduleWithFixedDelay(this::look, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    void begin(LearnerStackTrace learner) {
        var test = new Running(learner);
        var output = new PrintStream(new Output(test.printed), true, StandardCharsets.UTF_8);
        System.setOut(output);
        System.setErr(output);
        reserve = new byte[RESERVE_BYTES];
        running.set(test);
    }

    /** Sends the first lines that a test logs. Any thread may call it. */
    void log(String line) {
        var test = running.get();
        if (test == null) {
            return;
        }
        var number = test.loggedLines.incrementAndGet();
        if (number <= SENT_LOG_LINES) {
            var beginning = line.substring(0, Math.min(line.length(), SENT_BYTES));
            send.accept(new RulesMessage.Printed((beginning + "\n").getBytes(StandardCharsets.UTF_8), true, false));
        } else if (number == SENT_LOG_LINES + 1) {
            send.accept(new RulesMessage.Printed(new byte[0], false, true));
        }
    }

    void freeReserve() {
        reserve = null;
    }

    /** Reports the result, unless the watchdog has just failed the test. */
    void finish(Result result, boolean reusable) {
        if (running.getAndSet(null) != null) {
            send.accept(new RulesMessage.Tested(result, reusable));
        }
    }

    private void look() {
        var test = running.get();
        if (test == null) {
            return;
        }
        try {
            if (test.printed.get() > PRINTED_LIMIT_MB * 1_000_000L) {
                stop(test, "Your code printed more than " + PRINTED_LIMIT_MB + " MB. Is there an endless loop?");
            } else if (test.isTooSlow()) {
                stop(test, "Your code didn't return within " + LIMIT_SECONDS + " seconds. "
                    + "Is there an endless loop, or is it waiting for something that never happens?");
            }
        } catch (OutOfMemoryError e) {
            stop(test, "Your code ran out of memory. Is there an endless loop?");
        }
    }

    private void stop(Running test, String reason) {
        if (running.compareAndSet(test, null)) {
            try {
                freeReserve();
                var places = test.places().stream().map(line -> "    at " + line);
                send.accept(new RulesMessage.Tested(Result.failed(Stream.concat(Stream.of(reason), places).toList()), false));
            } finally {
                end.run();
            }
        }
    }

    /** Sends the beginning of what one test prints, and counts all of it. */
    private final class Output extends OutputStream {
        private final AtomicLong printed;

        Output(AtomicLong printed) {
            this.printed = printed;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            var room = SENT_BYTES - printed.getAndAdd(length);
            var test = running.get();
            if (room >= 0 && test != null && test.printed == printed) {
                var fitting = Arrays.copyOfRange(bytes, offset, offset + (int) Math.min(room, length));
                send.accept(new RulesMessage.Printed(fitting, false, length > room));
            }
        }
    }
}
