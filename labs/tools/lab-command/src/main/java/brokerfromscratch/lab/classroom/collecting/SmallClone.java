package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.pieces.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Puts somebody's files where they would be in a clone. A Java file gets the name of its class, because uploads rename files. */
final class SmallClone {
    private static final Set<String> DECLARATIONS = Set.of("class", "interface", "enum", "record");

    private final SubmissionReader reader;
    private final Map<String, String> texts = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    SmallClone(SubmissionReader reader) {
        this.reader = reader;
    }

    /** Adds a file that has its path in a clone. There, the file with the right name wins against a renamed copy. */
    void add(String path, String text) {
        var name = StarterFiles.simple(path);
        var proper = path.startsWith("labs/") && name.endsWith(".java") ? nameOfClass(name, text) : name;
        var place = path.substring(0, path.length() - name.length()) + proper;
        if (proper.equals(name) || !isWritten(texts.get(place))) {
            put(place, text, name);
        }
    }

    /** Adds a file that was sent without its folders, if it belongs to a lab. A later one wins against an earlier one. */
    void addLoose(String name, String text) {
        var proper = name.matches("(?i).*\\.ya?ml") ? reader.manifestNamed(name) : nameOfClass(name, text);
        reader.placeOf(proper, text).ifPresent(place -> put(place, text, name));
    }

    private String nameOfClass(String name, String text) {
        var files = classesIn(text).stream().map(each -> each + ".java").toList();
        return files.isEmpty() || files.contains(name) ? name
            : files.stream().filter(reader::isNameOfStarter).findFirst().orElse(files.get(0));
    }

    /** Returns the names of the classes that are not inside another one. A public one comes first. */
    private static List<String> classesIn(String text) {
        var tokens = Token.wordsOf(Token.allIn(text));
        var names = new ArrayList<String>();
        var depth = 0;
        var isPublic = false;
        for (int i = 0; i + 1 < tokens.size(); i++) {
            var token = tokens.get(i);
            if (token.equals("{")) {
                depth++;
            } else if (token.equals("}")) {
                depth--;
            }
            isPublic = depth == 0 && (isPublic || token.equals("public"));
            if (depth == 0 && DECLARATIONS.contains(token) && tokens.get(i + 1).matches("[\\p{L}_$][\\p{L}\\p{N}_$]{0,99}")
                    && !(i > 0 && tokens.get(i - 1).equals("."))) {
                names.add(isPublic ? 0 : names.size(), tokens.get(i + 1));
            }
        }
        return names;
    }

    private void put(String place, String text, String sentAs) {
        var other = texts.get(place);
        if (isWritten(other) && isWritten(text) && !text.equals(other)) {
            notes.add(twice(StarterFiles.simple(place), sentAs));
        }
        if (!isWritten(other) || isWritten(text)) {
            texts.put(place, text);
        }
    }

    static String twice(String source, String graded) {
        return "%s was sent in several versions; the one in %s is graded.".formatted(source, graded);
    }

    private boolean isWritten(String text) {
        return text != null && !text.isBlank() && !reader.isStarter(text);
    }

    boolean isEmpty() {
        return texts.isEmpty();
    }

    /** Writes the clone into a new folder below {@code work}, and returns at least one submission. */
    List<Submission> read(Path work, String file) throws IOException {
        var folder = TextFiles.writeAll(Files.createTempDirectory(work, "clone"), texts);
        return reader.read(new Repository(folder), file).stream().map(each -> each.withNotes(notes)).toList();
    }
}
