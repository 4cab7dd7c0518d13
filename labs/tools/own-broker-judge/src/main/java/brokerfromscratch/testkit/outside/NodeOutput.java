package brokerfromscratch.testkit.outside;

import brokerfromscratch.brokers.StubTraces;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What one node has printed in all of its starts: everything in a file, and the end in memory. Thread-safe. */
final class NodeOutput {
    private static final int KEPT_LINES = 100;
    private static final int KEPT_CHARACTERS_OF_A_LINE = 2_000;
    private static final int KEPT_FRAMES = 2;
    private static final Pattern FRAME = Pattern.compile("\\s+at .*");
    private static final Pattern NOT_OWN = Pattern.compile("\\s*|\\s+(at (java\\.base/|org\\.apache\\.).*|\\.\\.\\. \\d+ more)");

    private final Path file;
    private final List<String> lines = new ArrayList<>();
    private final StringBuilder unfinished = new StringBuilder();
    private final StubTraces traces = new StubTraces(reached -> stub = reached);
    private StubTraces.Stub stub;                   // null until the node reaches one
    private int framesInARow;

    NodeOutput(Path file) {
        this.file = file;
    }

    synchronized void add(byte[] bytes) {
        write(bytes);
        for (var character : new String(bytes, StandardCharsets.UTF_8).toCharArray()) {
            if (character == '\n') {
                endLine();
            } else if (character != '\r' && unfinished.length() < KEPT_CHARACTERS_OF_A_LINE) {
                unfinished.append(character);
            }
        }
    }

    /** Puts a line into the file that says what was done to the nodes. */
    synchronized void note(String what) {
        file.getParent().toFile().mkdirs();         // the node may not have started yet
        write(("-- " + what + System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the last lines. Of a stack trace, only the first frames outside of the JDK and Kafka count. If the lines would
     * begin inside of a trace, they begin with its exception instead.
     */
    synchronized List<String> last(int count) {
        var all = new ArrayList<>(lines);
        if (!NOT_OWN.matcher(unfinished).matches()) {
            all.add(unfinished.toString());
        }
        var first = Math.max(0, all.size() - count);
        while (first > 0 && (FRAME.matcher(all.get(first)).matches() || all.get(first).startsWith("Caused by: "))) {
            first--;
        }
        return all.subList(first, all.size());
    }

    /** Returns a sentence about the last open stub that the node has reached. */
    synchronized Optional<String> openStub() {
        var command = System.getProperty("lab.check", "./lab check 38").replace(" check ", " run ");
        return Optional.ofNullable(stub).map(reached -> reached.inWords(command));
    }

    private void endLine() {
        var line = unfinished.toString();
        unfinished.setLength(0);
        traces.takes(line);
        if (!NOT_OWN.matcher(line).matches()) {
            framesInARow = FRAME.matcher(line).matches() ? framesInARow + 1 : 0;
            if (framesInARow <= KEPT_FRAMES) {
                lines.add(line);
            }
        }
        if (lines.size() > KEPT_LINES) {
            lines.remove(0);
        }
    }

    private void write(byte[] bytes) {
        try {
            Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException notWritten) {
            // no verdict depends on this file
        }
    }
}
