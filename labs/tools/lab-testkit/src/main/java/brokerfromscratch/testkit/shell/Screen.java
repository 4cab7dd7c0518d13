package brokerfromscratch.testkit.shell;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** The output of the commands: lines that stay, and one status line that the next output erases. Thread-safe. */
final class Screen {
    private static final int STATUS_WIDTH = 79;             // a line that wraps cannot be erased
    private static final int LETTERS_SHOWN = 200;
    private static final int LONGEST_VALUE = 1_000;         // JShell's limit for the value of an expression
    private static final Set<String> SAID = new HashSet<>();
    private static String status = "";

    private Screen() {}

    static synchronized void say(String format, Object... values) {
        status("");
        ShellCommands.out().print(format.formatted(values) + System.lineSeparator());       // one write keeps the line complete
    }

    /** Prints a text unless this session has printed it before. */
    static synchronized void sayOnce(String text) {
        if (SAID.add(text)) {
            text.lines().forEach(line -> say("%s", line));
        }
    }

    /** Replaces the status line. An empty text erases it. */
    static synchronized void status(String text) {
        var line = text.length() <= STATUS_WIDTH ? text : text.substring(0, STATUS_WIDTH - 3) + "...";
        if (!line.equals(status)) {
            ShellCommands.out().print((status.isEmpty() ? "" : "\r" + " ".repeat(status.length()) + "\r") + line);
            ShellCommands.out().flush();
            status = line;
        }
    }

    /**
     * Returns the text for a table's {@code toString}. JShell cuts the middle out of a long value, and a startup script can't
     * raise that limit, because it runs before JShell's feedback modes exist. So if JShell itself asks for a long table, this
     * prints it and returns a summary. Any other caller gets the complete text.
     */
    static String uncut(String table, int rows) {
        if (table.length() <= LONGEST_VALUE || !isAskedByJShell()) {
            return table;
        }
        table.lines().forEach(line -> say("%s", line));
        return "the table above, with " + count(rows, "row");
    }

    private static boolean isAskedByJShell() {
        return StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
            .dropWhile(name -> name.startsWith(Screen.class.getPackageName())).limit(1)
            .anyMatch(name -> name.startsWith("jdk.jshell.")));
    }

    /** Returns the beginning of a long text, for a row of a table. */
    static String shortened(String text) {
        return text.length() > LETTERS_SHOWN ? text.substring(0, LETTERS_SHOWN) + "..." : text;
    }

    /** Returns "1 record" or "2 records". */
    static String count(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }

    static String list(Collection<?> things) {
        return things.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
