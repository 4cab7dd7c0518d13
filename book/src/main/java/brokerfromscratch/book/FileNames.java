package brokerfromscratch.book;

import java.nio.file.Path;
import java.util.Map;
import org.asciidoctor.ast.Document;
import org.asciidoctor.ast.StructuralNode;
import org.asciidoctor.extension.Treeprocessor;

/**
 * Gives a listing without a title the name of the file that it includes. Asciidoctor's source map locates a listing in the file
 * from which its first line comes, so a listing should include only one file. Slides have no room for such titles.
 */
final class FileNames extends Treeprocessor {
    private final Path root;

    FileNames(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public Document process(Document document) {
        if (!"revealjs".equals(document.getAttribute("backend"))) {
            document.findBy(Map.of("context", ":listing")).forEach(this::name);
        }
        return document;
    }

    private void name(StructuralNode listing) {
        var file = listing.getSourceLocation().getFile();                   // null for the listing of a manual
        if (listing.getTitle() == null && file != null && !file.endsWith(".adoc")) {
            listing.setTitle(title(root.relativize(Path.of(file).toAbsolutePath().normalize())));
        }
    }

    /**
     * Returns the title in AsciiDoc. It names the module instead of the folder, because an IDE finds the file from there.
     *
     * @param file relative to the repository
     */
    static String title(Path file) {
        var name = "`+" + file.getFileName() + "+`";
        return file.getParent() == null ? name : name + " in " + Sources.slashes(file.getParent()).replaceFirst("/src/.*", "");
    }
}
