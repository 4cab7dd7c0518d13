package brokerfromscratch.lab.main;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A folder in which an earlier version had a tool")
class OldToolFoldersTest {
    @TempDir
    private Path root;

    @Test
    @DisplayName("is removed if it holds nothing but build output")
    void buildOutput() throws IOException {
        write("labs/command/target/classes/Lab.class");
        Files.createDirectories(root.resolve("labs/checks/answers/02-segments"));

        OldToolFolders.removeFrom(new Repository(root));

        assertThat(root.resolve("labs")).isEmptyDirectory();
    }

    @Test
    @DisplayName("stays complete if it holds any other file")
    void somebodysWork() throws IOException {
        var output = write("labs/checks/target/differential.txt");
        var answer = write("labs/checks/answers/02-segments/mistakes/target/mine.yaml");

        OldToolFolders.removeFrom(new Repository(root));

        assertThat(output).exists();
        assertThat(answer).exists();
    }

    @Test
    @DisplayName("is not confused with a lab or with a tool of this version")
    void otherFolders() throws IOException {
        var lab = write("labs/16-zookeeper/target/lab/results.json");
        var tool = write("labs/tools/simulator/target/simulator.jar");

        OldToolFolders.removeFrom(new Repository(root));

        assertThat(lab).exists();
        assertThat(tool).exists();
    }

    private Path write(String file) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), "");
    }
}
