package brokerfromscratch.testkit;

import java.io.File;

/** The {@code lab} command in texts that a check or a program of a lab prints. */
public final class LabCommand {
    private LabCommand() {}

    /** Returns what a user types in the repository's folder: {@code ./lab break 14}, or {@code lab break 14} on Windows. */
    public static String typed(String arguments) {
        return (File.separatorChar == '\\' ? "lab " : "./lab ") + arguments;
    }
}
