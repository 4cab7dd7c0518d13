package brokerfromscratch.lab;

import brokerfromscratch.brokers.machine.Stamp;
import java.io.IOException;

/**
 * Ends with 0 if the jars are up to date. The scripts call this before each command, and otherwise run {@link Build}. It is a
 * separate program, because Windows cannot replace a jar that a process uses.
 */
final class UpToDate {
    private UpToDate() {}

    public static void main(String[] arguments) throws IOException {
        System.exit(Stamp.ofJars(Repository.ofThisCommand().root()).isCurrent() ? 0 : 1);
    }
}
