package brokerfromscratch.lab.marks;

import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A place in the learner's files where code is missing: {@code throw todo("Lab 02, step 3: …")}, or a comment in a manifest.
 *
 * @param line from 1
 * @param text the advice in it
 */
public record OpenTodo(Path file, int line, int step, String text) {
    private static final Pattern TODO =
        Pattern.compile("(?:throw todo\\(\"|# TODO )Lab (\\d+), step (\\d+):?\\s*(.*?)(?:\"\\);|$)");

    /** Returns all open places in a source folder or in a file, in the order of their steps. */
    public static List<OpenTodo> in(Path sources) {
        var todos = new ArrayList<OpenTodo>();
        MarkedLayer.sourceFiles(sources).forEach(file -> addTodosOf(file, todos));
        todos.sort(Comparator.comparingInt(OpenTodo::step));
        return todos;
    }

    private static void addTodosOf(Path file, List<OpenTodo> todos) {
        var lines = linesOf(file);
        for (int i = 0; i < lines.size(); i++) {
            var found = TODO.matcher(lines.get(i));
            if (found.find()) {
                todos.add(new OpenTodo(file, i + 1, Integer.parseInt(found.group(2)), found.group(3)));
            }
        }
    }

    /** Accepts invalid UTF-8. */
    public static List<String> linesOf(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new LabException("cannot read " + file + ": " + e, e);
        }
    }
}
