package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.faults.LinkedCluster;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minibroker.runtime.StateChange;

/**
 * Reports an exception that has stopped a large broker in this JVM, and ends the command that is waiting. The JVM's own report
 * would show the learner's line far down, below the error that wraps their exception. Thread-safe.
 */
final class StoppedBroker {
    private static final Pattern BROKER_THREAD = Pattern.compile("minibroker-(\\d+)");
    private static final int FRAMES_SHOWN = 4;
    private static final long LONGEST_WAIT_MS = 1_500;

    private static volatile String failure;                 // null without one

    private StoppedBroker() {}

    /** Handles any uncaught exception. An {@code UncheckedIOException}, as for a port in use, is printed as usual. */
    static void threadDied(Thread thread, Throwable thrown) {
        var broker = BROKER_THREAD.matcher(thread.getName());
        if (!broker.matches() || thrown instanceof UncheckedIOException) {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            thrown.printStackTrace();
            return;
        }
        var report = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).dropWhile(StoppedBroker::isOurWrapper)
            .map(each -> "%s%n%s".formatted(each, framesOf(each))).collect(Collectors.joining("Caused by: "));
        var id = Integer.parseInt(broker.group(1));
        Screen.say("%sThat has stopped broker %d. To run corrected code, type /exit and open the shell again.", report, id);
        if (isStillDown(id)) {
            failure = "broker " + id + " has stopped";
        }
    }

    /** A broker's thread reports its exception last of all, so a restart may already have replaced it. */
    private static boolean isStillDown(int id) {
        if (ShellCommands.hasCluster() && ShellCommands.cluster() instanceof LinkedCluster linked) {
            return linked.noticeFailure(id);
        }
        return true;
    }

    /** The learner may wrap an exception, too, and then needs to see their own message. */
    private static boolean isOurWrapper(Throwable thrown) {
        var isFromLearner = Stream.of(thrown.getStackTrace()).limit(1).anyMatch(StoppedBroker::isLearners);
        return thrown.getCause() != null && (thrown instanceof StateChange.Incomplete || !isFromLearner);
    }

    /** Returns the learner's lines. If there are none, our code may have failed on a result of theirs. */
    private static String framesOf(Throwable cause) {
        var hasLearners = Stream.of(cause.getStackTrace()).anyMatch(StoppedBroker::isLearners);
        return Stream.of(cause.getStackTrace()).filter(frame -> !hasLearners || isLearners(frame)).limit(FRAMES_SHOWN)
            .map(frame -> "    at %s%n".formatted(frame)).collect(Collectors.joining());
    }

    /** The learner's classes are in a folder, and ours are in jars. */
    private static boolean isLearners(StackTraceElement frame) {
        var file = StoppedBroker.class.getResource("/" + frame.getClassName().replace('.', '/') + ".class");
        return file != null && file.getProtocol().equals("file");
    }

    /** Forgets the failure if the cluster can work without that broker, or has been restarted or replaced. */
    static void beginCommand() {
        if (failure != null && (!ShellCommands.hasCluster() || ClusterView.hasMajority())) {
            failure = null;
        }
    }

    /** Throws an exception if a command is waiting after a broker has stopped. A quick one, such as a look at files, goes on. */
    static void requireNone(long waitedMs) {
        if (failure != null && waitedMs >= LONGEST_WAIT_MS) {
            throw new Refusal(failure);
        }
    }
}
