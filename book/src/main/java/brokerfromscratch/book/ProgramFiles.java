package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.asciidoctor.ast.StructuralNode;

/**
 * The macro {@code program::Journal[]}: a finished file of the small broker, with anchors such as {@code Journal-append}.
 * {@code program::Broker[method=handle,lab=31]} is only that method, as it is after that lab.
 */
final class ProgramFiles extends SmallBrokerMacro {
    static final Path PAGE = Path.of("book", "small-broker.adoc");

    private final Path module;
    private final CodeLines java;

    ProgramFiles(Path root, CodeLines java, BiConsumer<String, String> report) {
        super("program", report);
        this.module = root.resolve(MODULE);
        this.java = java;
    }

    @Override
    StructuralNode print(StructuralNode parent, String name, Map<String, Object> attributes) throws IOException {
        var path = JavaFile.PACKAGE + "/" + name + ".java";
        if (attributes.get("method") instanceof String method) {
            var lab = Integer.parseInt(String.valueOf(attributes.get("lab")));
            return listing(parent, "[source,java,title=\"`%s.java`, after lab %d\"]".formatted(name, lab),
                methodAfter(lab, path, method));
        }
        var file = CodeFile.read(module.resolve("src/main/java").resolve(path));
        if (parent.getDocument().getAttribute("backend").equals("html5")) {
            return createBlock(parent, "pass", file.html(java));
        }
        return listing(parent, "[source,java]", file.code());
    }

    private List<String> methodAfter(int lab, String path, String method) {
        var code = Pieces.read(module).programAfter(lab + 1, 0).getOrDefault(path, "").lines().toList();
        var found = Declaration.allIn(code).stream().filter(member -> member.name().equals(method)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("after lab %d, %s has no method %s".formatted(lab, path, method)));
        return String.join("\n", code.subList(found.start(), found.end())).stripIndent().lines().toList();
    }

    private StructuralNode listing(StructuralNode parent, String head, List<String> code) {
        parseContent(parent, Stream.of(List.of(head, "----"), code, List.of("----")).flatMap(List::stream).toList());
        return null;
    }
}
