package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A complete file as the site shows it: with colours, and without the marks for lessons and includes. In a Java file, the imports
 * are folded, and the methods of the outer class have anchors such as {@code Journal-append}.
 *
 * @param name    with its extension
 * @param header  the package and the imports
 * @param methods the index of each method's first line, by the method's name
 */
record CodeFile(String name, List<String> header, List<String> code, Map<String, Integer> methods) {
    private static final Pattern TAG = Pattern.compile("\\s*(//|#|<!--) (tag|end)::[\\w-]+\\[]( -->)?\\s*");
    /** Rouge's names for the languages, by extension. Other files have no colours. */
    private static final Map<String, String> LANGUAGES = Map.ofEntries(Map.entry("java", "java"), Map.entry("jsh", "java"),
        Map.entry("yaml", "yaml"), Map.entry("yml", "yaml"), Map.entry("properties", "properties"), Map.entry("xml", "xml"),
        Map.entry("svg", "xml"), Map.entry("js", "javascript"), Map.entry("json", "json"), Map.entry("css", "css"),
        Map.entry("py", "python"), Map.entry("go", "go"), Map.entry("sh", "shell"));

    static CodeFile read(Path file) throws IOException {
        var name = file.getFileName().toString();
        var lines = Files.readAllLines(file).stream()
            .filter(TAG.asMatchPredicate().or(WithoutLessonMarks.MARK.asMatchPredicate()).negate()).toList();
        var header = lines.stream().takeWhile(line -> name.endsWith(".java") && line.matches("(package|import) .*|")).toList();
        var code = lines.subList(header.size(), lines.size());
        return new CodeFile(name, header, code, linesOfMethods(name, code));
    }

    String language() {
        return LANGUAGES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "");
    }

    /** Returns the anchor of the first method with this name, if there is one. */
    Optional<String> anchorOf(String method) {
        return Optional.of(method).filter(methods::containsKey).map(this::id);
    }

    List<String> anchors() {
        return methods.keySet().stream().map(this::id).toList();
    }

    String html(CodeLines colours) {
        var lines = new ArrayList<>(language().isEmpty() ? CodeLines.plain(code) : colours.coloured(code));
        var links = new ArrayList<String>();
        methods.forEach((method, index) -> {
            lines.set(index, "<a id=\"" + id(method) + "\"></a>" + lines.get(index));
            links.add("<a href=\"#" + id(method) + "\">" + method + "</a>");
        });
        return "<p class=\"methods\">" + String.join(" ", links) + "</p>\n<figure class=\"listingblock program\">\n"
            + CodeLines.header("Package and imports", header, false) + CodeLines.listing(CodeLines.joined(lines)) + "</figure>";
    }

    private String id(String method) {
        return name.replace(".java", "-") + method;
    }

    private static Map<String, Integer> linesOfMethods(String name, List<String> code) {
        var lines = new LinkedHashMap<String, Integer>();
        if (name.endsWith(".java")) {
            Declaration.allIn(code).stream().filter(member -> member.kind() == Declaration.Kind.METHOD)
                .forEach(method -> lines.putIfAbsent(method.name(), method.start()));
        }
        return lines;
    }
}
