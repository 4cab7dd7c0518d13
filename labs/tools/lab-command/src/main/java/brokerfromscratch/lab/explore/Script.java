package brokerfromscratch.lab.explore;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import jdk.jshell.tool.JavaShellToolBuilder;

/**
 * Runs a file in JShell as if somebody typed it, and finds out whether a line has failed. JShell's exit code does not tell that.
 */
record Script(Path file) {
    /** JShell's own messages begin with a bar. */
    private static final Pattern FAILED = Pattern.compile("(?m)^\\| {2}(Error:|Exception |Unresolved|State engine terminated)");

    /** Prints each line and JShell's response. Returns true if no line has failed. */
    boolean play(PrintStream terminal, List<String> options) throws Exception {
        var said = new ByteArrayOutputStream();
        var both = new PrintStream(new Both(terminal, said), true, StandardCharsets.UTF_8);
        try (var lines = Files.newInputStream(file)) {
            JavaShellToolBuilder.builder()
                .in(lines, InputStream.nullInputStream())
                .out(both, terminal, terminal)           // JShell's messages, the input, and the output of the snippets
                .err(both)
                .start(options.toArray(String[]::new));
        }
        return !FAILED.matcher(said.toString(StandardCharsets.UTF_8)).find();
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
