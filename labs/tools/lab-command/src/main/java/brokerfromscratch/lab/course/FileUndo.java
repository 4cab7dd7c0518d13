package brokerfromscratch.lab.course;

import brokerfromscratch.lab.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** Writes and deletes a learner's files, and can put them back byte for byte. A missing file has the content null. */
final class FileUndo {
    private final Deque<RecordFile.Change> steps = new ArrayDeque<>();      // the latest comes first
    private final Disk disk;

    /** Writes a whole file. A test can make that fail halfway. */
    interface Disk {
        void write(Path file, byte[] content) throws IOException;
    }

    FileUndo(Disk disk) {
        this.disk = disk;
    }

    void delete(Path file) throws IOException {
        write(file, null);
    }

    /** If an editor saves this file before the undo, its version stays. */
    void write(Path file, byte[] content) throws IOException {
        var before = contentOf(file);
        include(file);                              // a full disk can stop the write in the middle of the file
        put(file, content);
        steps.pop();
        steps.push(() -> {
            if (Arrays.equals(contentOf(file), content)) {
                put(file, before);
            }
        });
    }

    /** Includes a file that other code is about to replace. */
    void include(Path file) throws IOException {
        var before = contentOf(file);
        steps.push(() -> {
            if (!Arrays.equals(contentOf(file), before)) {
                put(file, before);
            }
        });
    }

    void undo() throws IOException {
        while (!steps.isEmpty()) {
            steps.pop().make();
        }
    }

    private static byte[] contentOf(Path file) throws IOException {
        return Files.isRegularFile(file) ? Files.readAllBytes(file) : null;
    }

    /** Writes in place, so that the file keeps its permissions and links. */
    private void put(Path file, byte[] content) throws IOException {
        if (content == null) {
            RecordFile.delete(file);
        } else {
            Files.createDirectories(file.getParent());
            RecordFile.retry(file, () -> disk.write(file, content));
        }
    }
}
