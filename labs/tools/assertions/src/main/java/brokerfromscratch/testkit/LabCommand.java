package brokerfromscratch.testkit;

/** The {@code lab} command in texts that a check or a program of a lab prints. */
public final class LabCommand {
    private LabCommand() {}

    /** Returns what a user types in the repository's folder: {@code ./lab break 14}. */
    public static String typed(String arguments) {
        return "./lab " + arguments;
    }
}
