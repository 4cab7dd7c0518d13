package brokerfromscratch.lab.author;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The starters of a lab")
@Tag("release")
class StartersTest {
    private static final String STARTER = "labs/02-segments/src/main/java/" + SmallRepository.TALLY;
    private static final String OLD = "labs/02-segments/src/main/java/minibroker/segment/Old.java";
    private static final String README = "labs/02-segments/README.adoc";
    private static final String SIGNATURES = "labs/02-segments/signatures.txt";

    @TempDir
    private Path folder;
    private SmallRepository repository;

    @BeforeEach
    void build() throws IOException {
        var allowsAccents = Charset.forName(System.getProperty("sun.jnu.encoding", "US-ASCII")).newEncoder().canEncode('é');
        repository = SmallRepository.in(folder.resolve("a repository with blanks, " + (allowsAccents ? "é" : "e")));
    }

    @Test
    @DisplayName("are written where the learner edits them, with their signatures; a second time nothing changes")
    void write() throws IOException {
        assertThat(generate().write()).containsExactly("wrote    " + README, "wrote    " + SIGNATURES, "wrote    " + STARTER);
        assertThat(repository.path(STARTER)).content(UTF_8).contains("throw todo(\"Lab 02, step 1: one more\");");
        assertThat(repository.path(SIGNATURES)).content(UTF_8).endsWith("public int count()\tTally.java:20\n");
        assertThat(generate().write()).isEmpty();
    }

    @Test
    @DisplayName("go when the finished class has no lesson any more; what somebody else put there stays")
    void remove() throws IOException {
        generate().write();
        repository.write("labs/02-segments/src/main/java/minibroker/segment/Mine.java", "class Mine {}");
        repository.write(SmallRepository.FINISHED_TALLY,
            "package minibroker.segment;\n\n// tag::up[]\nclass Tally {}\n// end::up[]\n");

        assertThat(generate().write()).hasSize(4).anySatisfy(line -> assertThat(line).startsWith("removed  " + STARTER))
            .anySatisfy(line -> assertThat(line).startsWith("kept     ").contains("Mine.java"));
        assertThat(repository.path(STARTER)).doesNotExist();
        assertThat(generate().count()).isZero();
    }

    @Test
    @DisplayName("do not exist while a mark is wrong, or takes away what others need")
    void wrongMarks() throws IOException {
        repository.write(SmallRepository.FINISHED_TALLY, SmallRepository.FINISHED.replace("// end::step2", "// end::step1"));
        assertThatExceptionOfType(LabException.class).isThrownBy(this::generate)
            .withMessageStartingWith(SmallRepository.FINISHED_TALLY + ":31: ");

        var needsRemoved = "count() {\n        return atLeastOne(1);\n    }\n\n    int c(";
        repository.write(SmallRepository.FINISHED_TALLY, SmallRepository.FINISHED.replace("count(", needsRemoved));
        assertThatExceptionOfType(LabException.class).isThrownBy(this::generate)
            .withMessageContaining("do not compile").withMessageContaining("atLeastOne");
    }

    @Test
    @DisplayName("are compared with what git has at HEAD, whatever the work tree looks like")
    void compareWithHead() throws Exception {
        assumeTrue(git("init", "-q"), "git is there");
        var head = new GitHead(repository.repository());
        generate().write();
        commit();
        assertThat(generate().differencesFrom(head)).isEmpty();

        repository.write(STARTER, "half-written");
        assertThat(generate().differencesFrom(head)).as("a learner's work is no difference").isEmpty();

        repository.write(SmallRepository.FINISHED_TALLY, SmallRepository.FINISHED.replace("one more", "add one"));
        assertThat(generate().differencesFrom(head)).containsExactly(STARTER + ":16: HEAD has"
            + " \"throw todo(\"Lab 02, step 1: one more\");\", but \"throw todo(\"Lab 02, step 1: add one\");\" is generated");
    }

    @Test
    @DisplayName("that HEAD has too many, or too few of, are differences")
    void missingAtHead() throws Exception {
        assumeTrue(git("init", "-q"), "git is there");
        repository.write(OLD, "class Old {}");
        commit();
        assertThat(generate().differencesFrom(new GitHead(repository.repository()))).containsExactly(
            README + ": HEAD does not have it", SIGNATURES + ": HEAD does not have it", STARTER + ": HEAD does not have it",
            OLD + ": HEAD has it, but the finished layer has no marks for it");
    }

    @Test
    @DisplayName("come with a README.adoc that has the steps of the chapter")
    void readme() throws IOException {
        generate().write();

        assertThat(repository.path(README)).content(UTF_8)
            .startsWith("// Generated from book/chapters/02-segments.adoc")
            .contains("= Lab 02: Segments\n\nTo count.\n", "[#step-1]\n== Step 1: Count up\n",
                "See xref:../../book/glossary.adoc#count[the glossary], <<step-2>>"
                    + " and xref:../../book/chapters/02-segments.adoc#idea[the idea].",
                "----\ncount = atLeastOne(count + 1);\n----\n")
            .endsWith("\n----\n\n== Step 2: Look\n").doesNotContain("An idea", "tag::");
        assertThat(generate().count()).isEqualTo(1);
    }

    private Starters generate() {
        return Starters.generate(repository.lab());
    }

    private void commit() throws Exception {
        git("add", "-A");
        git("-c", "user.name=a", "-c", "user.email=a@example.org", "-c", "commit.gpgsign=false", "commit", "-q", "-m", "a");
    }

    private boolean git(String... arguments) throws InterruptedException {
        var command = new ArrayList<>(List.of(arguments));
        command.add(0, "git");
        try {
            return new ProcessBuilder(command).directory(repository.path("").toFile()).redirectErrorStream(true)
                .redirectOutput(Files.createTempFile(folder, "git", ".txt").toFile()).start().waitFor() == 0;
        } catch (IOException noGit) {
            return false;
        }
    }
}
