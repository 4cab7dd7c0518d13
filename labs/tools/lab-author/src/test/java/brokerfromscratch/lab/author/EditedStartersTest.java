package brokerfromscratch.lab.author;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("lab author starters")
class EditedStartersTest {
    private static final String STARTER = "labs/02-segments/src/main/java/" + SmallRepository.TALLY;
    private static final String ASIDE = ".lab/aside/02-segments/before-author-starters";

    private SmallRepository repository;

    @BeforeEach
    void build(@TempDir Path folder) throws IOException {
        repository = SmallRepository.in(folder);
    }

    @Test
    @DisplayName("saves an answer before it replaces or deletes the file, each time in a folder of its own")
    void savesAnswers() throws IOException {
        repository.write(STARTER, "my answer");
        assertThat(write(Map.of(STARTER, "starter"))).contains("saved in", "before-author-starters");
        repository.write(STARTER, "my second answer");
        assertThat(write(Map.of())).contains("before-author-starters-2");

        assertThat(repository.path(ASIDE + "/" + SmallRepository.TALLY)).content(UTF_8).isEqualTo("my answer");
        assertThat(repository.path(ASIDE + "-2/" + SmallRepository.TALLY)).content(UTF_8).isEqualTo("my second answer");
    }

    @Test
    @DisplayName("leaves an answer in its place if the copy can't be made")
    void noCopy() throws IOException {
        repository.write(STARTER, "my answer");
        repository.write(ASIDE, "a file in place of the folder");

        assertThatIOException().isThrownBy(() -> write(Map.of(STARTER, "starter")));
        assertThat(repository.path(STARTER)).content(UTF_8).isEqualTo("my answer");
    }

    @Test
    @DisplayName("saves neither a starter that it wrote itself nor a person's own class, which stays")
    void generatedTwice() throws IOException {
        repository.write(STARTER.replace("Tally", "Mine"), "class Mine {}");
        write(Map.of(STARTER, "starter"));

        assertThat(write(Map.of(STARTER, "better starter"))).doesNotContain("saved");
        assertThat(repository.path(ASIDE)).doesNotExist();
    }

    @Test
    @DisplayName("doesn't save a committed starter, whatever its line ends are")
    void committed() throws IOException {
        repository.write(STARTER, "starter\n");
        assumeTrue(git("init") && git("add -A")
            && git("-c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -m a"), "git is there");
        repository.write(STARTER, "starter\r\n");

        assertThat(write(Map.of(STARTER, "better starter\n"))).doesNotContain("saved");
    }

    /** Returns what the command prints. */
    private String write(Map<String, String> texts) throws IOException {
        var printed = new ByteArrayOutputStream();
        StartersCommand.write(List.of(new Starters(repository.lab(), texts)),
            Terminal.into(new PrintStream(printed, true, UTF_8)));
        return printed.toString(UTF_8);
    }

    private boolean git(String arguments) {
        try {
            var command = new ProcessBuilder(("git " + arguments).split(" ")).directory(repository.path("").toFile());
            return Processes.run(command).exitCode() == 0;
        } catch (IOException noGit) {
            return false;
        }
    }
}
