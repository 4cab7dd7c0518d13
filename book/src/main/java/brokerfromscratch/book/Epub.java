package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** Builds an EPUB from the same manuscript as the PDF: {@code Epub ROOT TARGET}. It has no index, because a reader can search. */
final class Epub {
    private static final Map<String, Object> ATTRIBUTES = Map.of(
        "doctype", "book",
        "toc", "",
        "toclevels", "2",                                 // unlike in the PDF, the parts count as a level
        "chapter-signifier", "",
        "idprefix", "@",                                  // each page sets its own value
        "imagesdir", "pictures",                          // also the folder inside of the EPUB, so it must be relative
        "uuid", "urn:uuid:75e9cdb2-0ed6-4224-b770-07b6f6638b23",
        "rouge-style", "bw");

    private Epub() {}

    public static void main(String[] arguments) throws IOException {
        var root = Path.of(arguments[0]).toRealPath();
        var work = Path.of(arguments[1]).toAbsolutePath().resolve("epub");
        Trees.delete(work);
        var pictures = Files.createDirectories(work.resolve("pictures"));
        var sources = Sources.of(root);
        Pictures.copy(sources, pictures);
        var manuscript = new Manuscript(sources, Volume.ALL).writeTo(work, "");

        var problems = new Problems();
        var colours = PaperPictures.of(pictures.resolve("picture.css"), "sans-serif", "monospace");
        var draft = work.resolve("draft.epub");
        try (var press = PageRenderer.forPages(root, pictures, problems)) {
            press.book("epub3", manuscript, ATTRIBUTES, draft, () -> colours.prepare(pictures));
        }
        problems.exitIfAny();
        Files.move(draft, work.resolveSibling(Volume.ALL.fileName() + ".epub"), StandardCopyOption.REPLACE_EXISTING);
    }
}
