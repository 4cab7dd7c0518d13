package brokerfromscratch.lab;

import brokerfromscratch.brokers.machine.Stamp;
import java.io.IOException;

/**
 * Ends with 0 if the jars and the command's cache are up to date, and with 10 if only the jars are. The scripts call this before
 * each command, and otherwise run {@link Build}. It is a separate program, because Windows cannot replace a jar that a process
 * uses.
 */
final class UpToDate {
    private static final int WITHOUT_CACHE = 10;

    private UpToDate() {}

    public static void main(String[] arguments) throws IOException {
        var repository = Repository.ofThisCommand();
        if (!Stamp.ofJars(repository.root()).isCurrent()) {
            System.exit(1);
        }
        System.exit(repository.commandCache().options().isEmpty() ? WITHOUT_CACHE : 0);
    }
}
