package brokerfromscratch.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/** A temporary folder for one broker, with its server.properties and its data. */
record DataFolder(Path path) {

    static DataFolder create() {
        try {
            var folder = new DataFolder(Files.createTempDirectory("broker-"));
            Files.createDirectory(folder.data());
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path data() {
        return path.resolve("data");
    }

    void delete() {
        try (var paths = Files.walk(path)) {
            for (var each : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the data; a broker may still be writing there", e);
        }
    }
}
