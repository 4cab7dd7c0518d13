package brokerfromscratch.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.check.CheckRun;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its paths can be much longer")
@DisplayName("A temporary folder that cannot be deleted")
class CleanUpTest {
    private static final String LONG_NAME = "x".repeat(250);

    private static Path blocked;

    static class ACheck {
        @Test
        void passes(@TempDir Path folder) throws IOException {
            block(folder);
        }
    }

    /** Puts a path into the folder that is too long to be deleted. Permissions would not keep root from deleting. */
    private static void block(Path folder) throws IOException {
        blocked = folder;
        var deepest = Files.createDirectory(folder.resolve("short"));
        try {
            while (true) {
                deepest = Files.createDirectory(deepest.resolve("y".repeat(100)));
            }
        } catch (FileSystemException tooLong) {
            Files.move(folder.resolve("short"), folder.resolve(LONG_NAME));
        }
    }

    @AfterEach
    void unblockAndDelete() throws IOException {
        Files.move(blocked.resolve(LONG_NAME), blocked.resolve("short"));
        TemporaryFolders.delete(blocked);
        assertThat(blocked).doesNotExist();
    }

    @Test
    @DisplayName("does not fail the end of a cluster, and the rest of it is deleted")
    void ofCluster() throws IOException {
        var cluster = ClusterKind.IN_JVM.plan().build();
        var data = Files.createDirectories(cluster.dataOf(1));
        block(data.getParent().getParent());

        cluster.close();

        assertThat(data).doesNotExist();
    }

    @Test
    @DisplayName("does not fail a check that has a @TempDir")
    void ofCheck() {
        var failures = new HashMap<String, Throwable>();
        CheckRun.run(ACheck.class, List.of("passes"), Set.of("passes"), name -> {}, failures::put);
        assertThat(failures).containsEntry("passes", null);
    }
}
