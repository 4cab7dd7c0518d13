package brokerfromscratch.brokers.machine;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;

/**
 * Asks a broker to stop cleanly. Other systems have SIGTERM for this. Windows can only kill a process, so there the broker waits
 * for a byte on its standard input.
 */
public final class CleanStop {
    private static final boolean BY_INPUT = File.separatorChar == '\\';

    private CleanStop() {}

    /** The options of a broker's JVM that {@link #request} needs. */
    public static List<String> options() {
        return BY_INPUT ? List.of("-Dminibroker.stop.on.input=true") : List.of();
    }

    /** The standard input of a broker. */
    public static Redirect input() {
        return BY_INPUT ? Redirect.PIPE : Redirect.from(new File("/dev/null"));
    }

    /** Returns immediately. A broker that has ended already is left alone. */
    public static void request(Process broker) {
        if (!BY_INPUT) {
            broker.destroy();
            return;
        }
        try (var input = broker.getOutputStream()) {
            input.write('\n');
        } catch (IOException e) {
            // it has ended, or was asked before
        }
    }
}
