package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.JavaFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.asciidoctor.ast.StructuralNode;
import org.asciidoctor.extension.BlockMacroProcessor;

/** The macro {@code program::Journal[]}: a finished file of the small broker, with anchors such as {@code Journal-append}. */
final class ProgramFiles extends BlockMacroProcessor {
    static final Path PAGE = Path.of("book", "small-broker.adoc");

    private static final String FOLDER = PieceBlocks.MODULE + "/src/main/java/" + JavaFile.PACKAGE;

    private final Path root;
    private final JavaLines java;
    private final BiConsumer<String, String> report;

    /** @param report gets a part of the page's line, and the problem with it */
    ProgramFiles(Path root, JavaLines java, BiConsumer<String, String> report) {
        super("program");
        this.root = root;
        this.java = java;
        this.report = report;
    }

    @Override
    public StructuralNode process(StructuralNode parent, String name, Map<String, Object> attributes) {
        try {
            var lines = Files.readAllLines(root.resolve(FOLDER).resolve(name + ".java"));
            var header = lines.stream().takeWhile(line -> line.matches("(package|import) .*|")).toList();
            var code = lines.subList(header.size(), lines.size());
            if (parent.getDocument().getAttribute("backend").equals("html5")) {
                return createBlock(parent, "pass", html(name, header, code));
            }
            parseContent(parent,
                Stream.of(List.of("[source,java]", "----"), code, List.of("----")).flatMap(List::stream).toList());
        } catch (IOException e) {
            report.accept("program::" + name + "[", "this file cannot be read: " + e.getMessage());
        }
        return null;
    }

    private String html(String name, List<String> header, List<String> code) {
        var lines = new ArrayList<>(java.coloured(code));
        var links = new ArrayList<String>();
        linesOfMethods(code).forEach((method, index) -> {
            var id = name + "-" + method;
            lines.set(index, "<a id=\"" + id + "\"></a>" + lines.get(index));
            links.add("<a href=\"#" + id + "\">" + method + "</a>");
        });
        return "<p class=\"methods\">" + String.join(" ", links) + "</p>\n<figure class=\"listingblock program\">\n"
            + JavaLines.header("Package and imports", header, false) + JavaLines.listing(JavaLines.joined(lines)) + "</figure>";
    }

    private static Map<String, Integer> linesOfMethods(List<String> code) {
        var lines = new LinkedHashMap<String, Integer>();
        Declaration.allIn(code).stream().filter(member -> member.kind() == Declaration.Kind.METHOD)
            .forEach(method -> lines.putIfAbsent(method.name(), method.start()));
        return lines;
    }
}
