package brokerfromscratch.lab;

import java.util.Locale;

/** Differences between Windows and other systems. */
public final class OperatingSystem {
    private static final boolean WINDOWS = System.getProperty("os.name").toLowerCase(Locale.ROOT).startsWith("windows");

    private OperatingSystem() {}

    /** What a user types to call this command in the repository's folder. PowerShell finds {@code lab.cmd} by this name. */
    public static String labCommand() {
        return "./lab";
    }

    /** Puts a word into quotes if a shell needs them. */
    public static String typed(String word) {
        if (word.matches("[\\p{L}\\p{N}_./:\\\\-]+")) {
            return word;
        }
        if (!WINDOWS) {
            return quotedForShell(word);
        }
        // cmd knows only double quotes, but between those, PowerShell replaces variables
        return word.matches(".*[$`].*") ? "'" + word.replace("'", "''") + "'" : '"' + word + '"';
    }

    /** Puts a word into single quotes. A POSIX shell changes nothing between them; only a single quote must be escaped. */
    public static String quotedForShell(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** The command that stops the process whose id follows. */
    public static String stopCommand() {
        return WINDOWS ? "taskkill /F /PID" : "kill";
    }
}
