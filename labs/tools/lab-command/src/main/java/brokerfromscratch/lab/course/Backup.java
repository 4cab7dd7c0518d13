package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A copy of a learner's files that the command has yet to name.
 *
 * @param folder empty if there was nothing to save
 * @param root   where the files came from
 */
public record Backup(Optional<Path> folder, Path root) {
    /** Makes a change. If that fails, the error names this copy, because repeating the command would save only what is left. */
    public void guard(RecordFile.Change change) throws IOException {
        try {
            change.make();
        } catch (IOException | UncheckedIOException | LabException e) {
            if (folder.isEmpty()) {
                throw e;
            }
            var cause = e instanceof UncheckedIOException ? e.getCause() : e;
            throw new LabException(("%s%nBefore this, your files were saved in%n  %s%n"
                + "If any of your work is missing, copy them to the same places in%n  %s")
                .formatted(e instanceof LabException ? e.getMessage() : "disk error: " + cause, folder.get(), root), e);
        }
    }
}
