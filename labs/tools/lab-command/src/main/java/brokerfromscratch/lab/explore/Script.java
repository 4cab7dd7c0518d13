package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.EditorText;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.pieces.Token;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import jdk.jshell.tool.JavaShellToolBuilder;

/**
 * Runs a file in JShell as if somebody typed it, and finds out whether a line has failed. JShell's exit code does not tell that.
 */
record Script(Path file) {
    /** The script, its tokens and all its output are kept in memory. */
    private static final int MAX_MEGABYTES = 1;
    /** JShell's own messages begin with a bar. */
    private static final Pattern FAILED = Pattern.compile("(?m)^\\| {2}(Error:|Exception |Unresolved|State engine terminated"
        + "|attempted to |Invalid command|Command: .* is ambiguous|File '|Incomplete input)");
    /** The prompt for a snippet's next line. The second one belongs to the feedback mode "silent". */
    private static final Pattern CONTINUATION = Pattern.compile("^( *\\.\\.\\.>|>>)");
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}&&[^\n]]");

    /** Prints each line and JShell's response. Returns true if all lines have run, up to any {@code /exit}, and none failed. */
    boolean play(PrintStream terminal, List<String> options) throws Exception {
        var keys = keys();
        var messages = new ByteArrayOutputStream();
        var echo = new ByteArrayOutputStream();
        var toMessages = copying(terminal, messages);
        JavaShellToolBuilder.builder()
            .locale(Locale.ROOT)                                    // FAILED knows only the English messages
            .persistence(new HashMap<>())                           // leaves the user's own history and settings alone
            .in(new ByteArrayInputStream(keys.getBytes(StandardCharsets.UTF_8)), InputStream.nullInputStream())
            .out(toMessages, copying(terminal, echo), terminal)     // the last one gets the output of the snippets
            .err(toMessages)
            .start(options.toArray(String[]::new));
        var unfinished = unfinishedLines(echo.toString(StandardCharsets.UTF_8));
        if (unfinished > 0) {
            terminal.printf("%n%s:%s: the code from here on is incomplete, so not all of it has run.%n"
                + "Is a bracket, a comment or a text block still open?%n", file, keys.lines().count() - unfinished + 1);
            return false;
        }
        return !FAILED.matcher(messages.toString(StandardCharsets.UTF_8)).find();
    }

    /**
     * Returns the keys that type this file, with Enter after each line. JShell takes a control character for an editing key: a
     * tab completes a name, for example. So these become escapes inside a literal, and blanks elsewhere.
     */
    String keys() throws IOException {
        if (Files.size(file) > MAX_MEGABYTES << 20) {
            throw new LabException("%s is too large: a script can be at most %d MB. Let it read its data from another file"
                .formatted(file, MAX_MEGABYTES));
        }
        var text = EditorText.decoded(Files.readAllBytes(file));
        var literals = Token.allIn(text).stream().filter(token -> token.text().matches("(?s)[\"'].+")).toList();
        var keys = CONTROL_CHARACTER.matcher(text).replaceAll(found -> {
            var isInLiteral = literals.stream().anyMatch(each -> each.start() < found.start() && found.start() < each.end());
            return isInLiteral ? "\\\\u%04x".formatted((int) found.group().charAt(0)) : "    ";
        });
        return keys.isEmpty() || keys.endsWith("\n") ? keys : keys + "\n";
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
