package brokerfromscratch.book;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Keeps coloured listings between builds, because colouring is slow and few listings change. Each one is a file named after a
 * hash of its source. A listing that causes a problem isn't kept, so the next build reports the problem again.
 *
 * <p>The hash doesn't cover our own code. So after you change how {@link PageRenderer} converts a piece, a manual or a linked
 * file, delete {@code target/listing-cache} with {@code mvn -pl book,slides clean}.
 *
 * @param version the highlighter's version, which is part of the hash
 */
record ListingCache(Path folder, String version, Problems problems) {
    String html(String source, UnaryOperator<String> highlighter) {
        var file = folder.resolve(UUID.nameUUIDFromBytes((version + "\n" + source).getBytes(StandardCharsets.UTF_8)) + ".html");
        try {
            if (Files.exists(file)) {
                return Files.readString(file);
            }
            var problemsBefore = problems.all();
            var html = highlighter.apply(source);
            if (problems.all().equals(problemsBefore)) {
                save(file, html);
            }
            return html;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes under another name first, so an interrupted build can't leave half a listing for the next one. */
    private void save(Path file, String html) throws IOException {
        var unfinished = Files.createTempFile(Files.createDirectories(folder), null, null);
        Files.move(Files.writeString(unfinished, html), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
