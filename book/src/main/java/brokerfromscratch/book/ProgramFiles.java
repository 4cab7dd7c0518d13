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

    private final Path root;
    private final CodeLines java;

    ProgramFiles(Path root, CodeLines java, BiConsumer<String, String> report) {
        super("program", report);
        this.root = root;
        this.java = java;
    }

    @Override
    StructuralNode print(StructuralNode parent, String name, Map<String, Object> attributes) throws IOException {
        if (attributes.get("method") instanceof String method) {
            var lab = Integer.parseInt(String.valueOf(attributes.get("lab")));
            return listing(parent, "[source,java,title=\"%s\"]".formatted(title(name, lab)),
                methodAfter(Pieces.read(root.resolve(MODULE)), lab, name, method));
        }
        var file = CodeFile.read(root.resolve(fileOf(name)));
        if (parent.getDocument().getAttribute("backend").equals("html5")) {
            return createBlock(parent, "pass", file.html(java));
        }
        return listing(parent, "[source,java]", file.code());
    }

    /** Returns the finished source of a class, relative to the repository. */
    static Path fileOf(String type) {
        return Path.of(MODULE, "src/main/java", JavaFile.PACKAGE, type + ".java");
    }

    static String title(String type, int lab) {
        return "`%s.java`, after lab %d".formatted(type, lab);
    }

    static List<String> methodAfter(Pieces pieces, int lab, String type, String method) {
        var path = JavaFile.PACKAGE + "/" + type + ".java";
        var code = pieces.programAfter(lab + 1, 0).getOrDefault(path, "").lines().toList();
        var found = Declaration.allIn(code).stream().filter(member -> member.name().equals(method)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("after lab %d, %s has no method %s".formatted(lab, path, method)));
        return String.join("\n", code.subList(found.start(), found.end())).stripIndent().lines().toList();
    }

    private StructuralNode listing(StructuralNode parent, String head, List<String> code) {
        parseContent(parent, Stream.of(List.of(head, "----"), code, List.of("----")).flatMap(List::stream).toList());
        return null;
    }
}
