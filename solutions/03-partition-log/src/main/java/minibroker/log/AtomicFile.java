package minibroker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import minibroker.runtime.Storage;

/** A small text file that is replaced atomically: after a crash, it contains either the old text or the new one. */
public final class AtomicFile {
    static final String TEMPORARY = ".tmp";

    private final Storage storage;
    private final String name;

    public AtomicFile(Storage storage, String name) {
        this.storage = storage;
        this.name = name;
    }

    String name() {
        return name;
    }

    /** Returns the text, or empty if the file does not exist. */
    public Optional<String> read() throws IOException {
        if (!storage.exists(name)) {
            return Optional.empty();
        }
        try (var file = storage.open(name)) {
            var bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(bytes, 0);
            return Optional.of(StandardCharsets.UTF_8.decode(bytes.flip()).toString());
        }
    }

    /** Replaces the text: writes and forces a temporary file, renames it, and forces the new name. */
    public void replace(String text) throws IOException {
        write(name + TEMPORARY, true, text);
        storage.rename(name + TEMPORARY, name);
        forceName();
    }

    /** The first half of {@link #replace}: writes the text to a file called {@code anyName}, and forces it if asked to. */
    void write(String anyName, boolean force, String text) throws IOException {
        try (var file = storage.open(anyName)) {
            file.truncate(0);
            file.append(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            if (force) {
                file.force();
            }
        }
    }

    /** Deletes the file, and forces that. */
    public void delete() throws IOException {
        storage.delete(name);
        forceName();
    }

    void forceName() throws IOException {
        storage.forceDirectory(directory());
    }

    private String directory() {
        var slash = name.lastIndexOf('/');
        return slash < 0 ? "" : name.substring(0, slash);
    }
}
