package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The files of a reader who does exactly what each piece shows, and keeps the imports sorted. */
final class TypedProgram {
    private static final String HEADER_LINE = "(package|import) .*|";

    private final Map<String, String> files;

    TypedProgram(Map<String, String> first) {
        files = new TreeMap<>(first);
    }

    Map<String, String> files() {
        return files;
    }

    void follow(ShownPiece piece) {
        var path = "ownbroker/" + piece.file();
        assertThat(!files.containsKey(path)).as("%s is a new file", piece).isEqualTo(piece.place().equals("a new file"));
        var old = files.getOrDefault(path, "");
        var header = Stream.concat(old.lines().takeWhile(line -> line.matches(HEADER_LINE)), piece.header().stream())
            .filter(line -> piece.unused().stream().noneMatch(name -> line.endsWith("." + name + ";")))
            .distinct().sorted(Comparator.comparing(line -> line.replace(";", ""))).toList();
        var code = List.of("a new file", "replace the whole class").contains(piece.place()) ? piece.after()
            : changed(old.lines().dropWhile(line -> line.matches(HEADER_LINE)).toList(), piece);
        files.put(path, paragraph(header, "package ") + paragraph(header, "import ") + String.join("\n", code) + "\n");
    }

    private static List<String> changed(List<String> code, ShownPiece piece) {
        var shown = withAnswers(piece.before(), code);
        var place = Collections.indexOfSubList(code, shown);
        assertThat(place).as("the only place of %s", piece).isNotNegative()
            .isEqualTo(Collections.lastIndexOfSubList(code, shown));

        var changed = new ArrayList<>(code);
        changed.subList(place, place + shown.size()).clear();
        changed.addAll(place, withAnswers(piece.after(), code));
        return changed;
    }

    /** Where a listing says "your answer", the reader's file has the body of the method above that line. */
    private static List<String> withAnswers(List<String> shown, List<String> code) {
        return IntStream.range(0, shown.size()).boxed().flatMap(index -> PieceListing.ANY_ANSWER.contains(shown.get(index))
            ? code.stream().skip(code.indexOf(shown.get(index - 1)) + 1).takeWhile(line -> !line.equals("    }"))
            : Stream.of(shown.get(index))).toList();
    }

    private static String paragraph(List<String> header, String beginning) {
        var lines = header.stream().filter(line -> line.startsWith(beginning)).collect(Collectors.joining("\n"));
        return lines.isEmpty() ? "" : lines + "\n\n";
    }
}
