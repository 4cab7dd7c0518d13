package brokerfromscratch.book;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.owasp.encoder.Encode;

/**
 * The former address of a page. In the repository, it's a short file with a link and the attribute {@code :moved-to:}. On the
 * site, it forwards the browser and keeps the anchor.
 */
record MovedPage(Path from, Path to) {
    private static final String ATTRIBUTE = ":moved-to: ";

    /** Returns nothing for an ordinary page. */
    static Optional<MovedPage> at(Path root, Path file) {
        try (var lines = Files.lines(root.resolve(file))) {
            return lines.takeWhile(line -> !line.isBlank()).filter(line -> line.startsWith(ATTRIBUTE)).findFirst()
                .map(line -> new MovedPage(file, file.resolveSibling(line.substring(ATTRIBUTE.length()).strip()).normalize()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void writeTo(Path site) throws IOException {
        var address = Sources.linkTo(to, from).replaceFirst("\\.adoc$", ".html");
        Files.writeString(site.resolve(Sources.target(from)), """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <link rel="icon" href="data:,">
            <title>This page has moved</title>
            <p>This page has <a href="%s">a new address</a>.</p>
            <script>location.replace(document.links[0].href + location.hash);</script>
            </html>
            """.formatted(Encode.forHtmlAttribute(address)));
    }
}
