package brokerfromscratch.lab.explore;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import jdk.jshell.tool.JavaShellToolBuilder;

/**
 * Runs a file or a pipe in JShell as if somebody typed it, and finds out whether a line has failed. JShell's exit code does not
 * tell that.
 *
 * @param name what messages call the source
 */
record Script(String name, InputStream source) {
    /** JShell's own messages begin with a bar. */
    private static final Pattern FAILED = Pattern.compile("(?m)^\\| {2}(Error:|Exception |Unresolved|State engine terminated"
        + "|attempted to |Invalid command|Command: .* is ambiguous|File '|Incomplete input)");
    /** The prompt for a snippet's next line. The second one belongs to the feedback mode "silent". */
    private static final Pattern CONTINUATION = Pattern.compile("^( *\\.\\.\\.>|>>)");

    /**
     * Prints each line and JShell's response. Returns 1 if a line has failed or is incomplete, and otherwise the code of any
     * {@code /exit}.
     */
    int play(PrintStream terminal, List<String> options) throws Exception {
        var keys = new ScriptKeys(name, source);
        var messages = new ByteArrayOutputStream();
        var echo = new ByteArrayOutputStream();
        var toMessages = copying(terminal, messages);
        var exitCode = JavaShellToolBuilder.builder()
            .locale(Locale.ROOT)                                    // FAILED knows only the English messages
            .persistence(new HashMap<>())                           // leaves the user's own history and settings alone
            .in(keys, InputStream.nullInputStream())
            .out(toMessages, copying(terminal, echo), terminal)     // the last one gets the output of the snippets
            .err(toMessages)
            .start(options.toArray(String[]::new));
        keys.requireNoFailure();
        var unfinished = unfinishedLines(echo.toString(StandardCharsets.UTF_8));
        if (unfinished > 0) {
            terminal.printf("%n%s:%s: the code from here on is incomplete, so not all of it has run.%n"
                + "Is a bracket, a comment or a text block still open?%n", name, keys.lines() - unfinished + 1);
            return 1;
        }
        return FAILED.matcher(messages.toString(StandardCharsets.UTF_8)).find() ? 1 : exitCode;
    }

    /** JShell drops a snippet that is incomplete at the end of its input. It has asked for more after each of those lines. */
    private static long unfinishedLines(String echo) {
        var backwards = new ArrayList<>(echo.stripTrailing().lines().toList());
        Collections.reverse(backwards);
        var endsAtPrompt = !backwards.isEmpty() && CONTINUATION.matcher(backwards.get(0)).matches();
        return endsAtPrompt ? backwards.stream().takeWhile(CONTINUATION.asPredicate()).count() : 0;
    }

    private static PrintStream copying(PrintStream terminal, OutputStream copy) {
        return new PrintStream(new Both(terminal, copy), true, StandardCharsets.UTF_8);
    }

    private static final class Both extends OutputStream {
        private final OutputStream one;
        private final OutputStream other;

        private Both(OutputStream one, OutputStream other) {
            this.one = one;
            this.other = other;
        }

        @Override
        public void write(int b) throws IOException {
            one.write(b);
            other.write(b);
        }

        @Override
        public void write(byte[] bytes, int from, int count) throws IOException {
            one.write(bytes, from, count);
            other.write(bytes, from, count);
        }

        @Override
        public void flush() throws IOException {
            one.flush();
        }
    }
}
