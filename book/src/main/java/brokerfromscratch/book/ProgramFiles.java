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
 * {@code program::Broker[method=answer+handle,lab=31,step=3]} is only those methods, as they are in that step, or without a
 * step, after that lab.
 */
final class ProgramFiles extends SmallBrokerMacro {
    static final Path PAGE = Path.of("book", "small-broker.adoc");

    private final Path root;
    private final CodeLines java;
    private Pieces pieces;

    ProgramFiles(Path root, CodeLines java, BiConsumer<String, String> report) {
        super("program", report);
        this.root = root;
        this.java = java;
    }

    @Override
    StructuralNode print(StructuralNode parent, String name, Map<String, Object> attributes) throws IOException {
        if (attributes.containsKey("method")) {
            var methods = GivenMethods.of(name, attributes);
            return listing(parent, "[source,java,title=\"%s\"]".formatted(methods.title()), methods.linesIn(pieces()));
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

    private Pieces pieces() {
        if (pieces == null) {
            pieces = Pieces.read(root.resolve(MODULE));
        }
        return pieces;
    }

    private StructuralNode listing(StructuralNode parent, String head, List<String> code) {
        parseContent(parent, Stream.of(List.of(head, "----"), code, List.of("----")).flatMap(List::stream).toList());
        return null;
    }
}
