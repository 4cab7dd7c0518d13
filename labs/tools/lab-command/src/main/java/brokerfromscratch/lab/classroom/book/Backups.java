package brokerfromscratch.lab.classroom.book;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.classroom.collecting.Inbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;

/** Saves versions of the files that {@code grade} is about to replace. Nothing in its folder is ever changed or deleted. */
public record Backups(Path out) {
    public Path folder() {
        return out.resolve(Inbox.BACKUPS);
    }

    /** Returns the copy, such as {@code totals-2027-01-31.csv}. Excel can't open two files with the same name. */
    public Path save(Path file, byte[] content) {
        try {
            if (!Files.isDirectory(folder())) {
                Files.createDirectories(folder());
            }
            return Files.write(unusedName(file), content, CREATE_NEW, SYNC);
        } catch (IOException e) {
            throw new LabException(("%s stays as it is, because a copy of it can't be saved in %s (%s). Check that this is a "
                + "writable folder with free space, and run this command again").formatted(file, folder(), e), e);
        }
    }

    private Path unusedName(Path file) {
        var name = file.getFileName().toString();
        var stem = name.substring(0, name.lastIndexOf('.')) + "-" + LocalDate.now();
        var ending = name.substring(name.lastIndexOf('.'));
        var copy = folder().resolve(stem + ending);
        for (int number = 2; Files.exists(copy); number++) {
            copy = folder().resolve(stem + "-" + number + ending);
        }
        return copy;
    }
}
