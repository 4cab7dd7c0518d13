package brokerfromscratch.lab.pieces;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A file of the small broker, whose imports follow from its code.
 *
 * @param importable the full names of the classes that any version of this file imports, sorted
 * @param code       the lines below the imports; empty if the file does not exist yet
 */
public record JavaFile(List<String> importable, List<String> code) {
    public static final String PACKAGE = "ownbroker";

    private static final Pattern IMPORT = Pattern.compile("(?m)^import (.*);");

    static JavaFile parse(String text, Stream<String> earlierImports) {
        var imports = Stream.concat(IMPORT.matcher(text).results().map(found -> found.group(1)), earlierImports);
        return new JavaFile(imports.distinct().sorted().toList(),
            text.stripTrailing().lines().dropWhile(line -> line.matches("(package|import) .*|\\s*")).toList());
    }

    /** Returns the import statements that the code needs. */
    public List<String> imports() {
        var words = Token.wordsOf(Token.allIn(String.join("\n", code)));
        var used = IntStream.range(0, words.size()).filter(index -> index == 0 || !words.get(index - 1).equals("."))
            .mapToObj(words::get).collect(Collectors.toSet());
        return importable.stream().filter(name -> used.contains(name.substring(name.lastIndexOf('.') + 1)))
            .map(name -> "import " + name + ";").toList();
    }

    public String text() {
        return Stream.of(List.of("package " + PACKAGE + ";"), imports(), code).filter(lines -> !lines.isEmpty())
            .map(lines -> String.join("\n", lines)).collect(Collectors.joining("\n\n", "", "\n"));
    }

    JavaFile replace(int start, int end, List<String> lines) {
        var parts = Stream.of(code.subList(0, start), lines, code.subList(end, code.size()));
        return new JavaFile(importable, parts.flatMap(List::stream).toList());
    }
}
