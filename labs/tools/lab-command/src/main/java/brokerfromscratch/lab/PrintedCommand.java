package brokerfromscratch.lab;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the commands in a text on one line, so that the reader can copy them. */
public final class PrintedCommand {
    public static final char NO_BREAK = '\u00a0';

    /** A number, an option, a path, or a name that can't be the next word of the sentence. */
    private static final String ARGUMENT = "\\d+|--[a-z-]+|\\.\\./\\S+|NN|STEP|night|[a-z]+[A-Z]\\w*|\\w+(?:-\\w+)+|\\w+\\.java"
        + "|(?<=(?:reset|--stub|--pace|--route) )\\w+";
    private static final Pattern COMMAND = Pattern.compile(
        "`(?:\\./lab|lab|git|mvn|check) [^`]+`|" + Pattern.quote(OperatingSystem.labCommand()) + " [a-z-]+(?: (?:" + ARGUMENT
            + "))*");

    private PrintedCommand() {}

    /** Replaces the blanks in each command with {@link #NO_BREAK}. */
    public static String keptTogether(String text) {
        return COMMAND.matcher(text).replaceAll(command -> Matcher.quoteReplacement(command.group().replace(' ', NO_BREAK)));
    }
}
