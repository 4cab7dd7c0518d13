package brokerfromscratch.lab.main;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;

/** Runs a whole command line in this process, for the tests of other packages. The output includes the errors. */
public record TypedCommand(int exitCode, String output) {
    public static TypedCommand in(Path root, String... words) {
        var stdout = System.out;
        var stderr = System.err;
        var printed = new ByteArrayOutputStream();
        try (var both = new PrintStream(printed, true, UTF_8)) {
            System.setProperty("lab.root", root.toString());
            System.setOut(both);
            System.setErr(both);
            return new TypedCommand(Lab.execute(words), printed.toString(UTF_8).replace(System.lineSeparator(), "\n"));
        } finally {
            System.setOut(stdout);
            System.setErr(stderr);
            System.clearProperty("lab.root");
        }
    }
}
