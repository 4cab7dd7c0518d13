package brokerfromscratch.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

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
        TemporaryFolders.delete(path);
    }
}
