package brokerfromscratch.testkit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirDeletionStrategy;

/**
 * Deletes the folders of checks. A failure must not fail the check, because it says nothing about the code that was checked: on
 * Windows, it is enough that a virus scanner has a file open. {@code lab check} deletes what is left in a later run.
 */
public final class TemporaryFolders {
    /** The same for JUnit's {@code @TempDir}. JUnit's own {@code IgnoreFailures} would print a stack trace. */
    public static final class IfPossible implements TempDirDeletionStrategy {
        @Override
        public DeletionResult delete(Path folder, AnnotatedElementContext element, ExtensionContext context) {
            TemporaryFolders.delete(folder);
            return DeletionResult.builder(folder).build();
        }
    }

    private TemporaryFolders() {}

    /** Deletes as much of a folder as possible. Symbolic links are deleted, not followed. */
    public static void delete(Path folder) {
        var entries = Files.isSymbolicLink(folder) ? null : folder.toFile().listFiles();
        for (var entry : entries == null ? new File[0] : entries) {
            delete(entry.toPath());
        }
        folder.toFile().delete();
    }
}
