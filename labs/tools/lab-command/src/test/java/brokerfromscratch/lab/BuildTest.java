package brokerfromscratch.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Maven is a script that prints what we want, and fails. */
@DisplayName("The build before a command")
class BuildTest {
    @TempDir
    private Path folder;

    @Test
    @DisplayName("shows the reason of a failure, and what to do")
    void failedBuild() throws Exception {
        assertThat(build("Could not create local repository at /home/me/.m2/repository -> [Help 1]"))
            .contains("[ERROR] Could not create local repository at /home/me/.m2/repository\n", "<localRepository>");
    }

    @Test
    @DisplayName("prints a line for each module, and no other of Maven's lines")
    void progress() throws Exception {
        assertThat(build("x\n[INFO] Building labs/tools/lab-command 1.0   [23/23]\n[INFO] Building jar: /a 1/b.jar\n"))
            .contains("\n  [23/23] labs/tools/lab-command\n").doesNotContain("b.jar");
    }

    @Test
    @DisplayName("first deletes the jars that cannot be opened")
    void brokenJars() throws Exception {
        var empty = Files.write(file("solutions/01-records/target/records.jar", 1), new byte[0]);
        var complete = empty.resolveSibling("complete.jar");
        new JarOutputStream(Files.newOutputStream(complete), new Manifest()).close();
        var half = Files.write(file("mini-broker/target/broker.jar", 1), Arrays.copyOf(Files.readAllBytes(complete), 60));

        new Build(folder).deleteUnfinishedFiles();

        assertThat(List.of(empty, half, complete)).filteredOn(Files::exists).containsExactly(complete);
    }

    @Test
    @DisplayName("first deletes the classes of a build that did not finish, but no older ones, and none of the learner")
    void unfinishedClasses() throws Exception {
        var older = file("labs/tools/simulator/target/classes/a/Older.class", 1);
        file("target/lab/building", 2);
        var newer = file("labs/tools/stories/target/classes/a/Newer.class", 3);
        var empty = Files.write(older.resolveSibling("Empty.class"), new byte[0]);
        Files.setLastModifiedTime(empty, Files.getLastModifiedTime(older));
        var learners = file("labs/02-segments/target/classes/a/Mine.class", 3);

        new Build(folder).deleteUnfinishedFiles();

        assertThat(List.of(older, newer, empty, learners)).filteredOn(Files::exists).containsExactly(older, learners);
    }

    @Test
    @DisplayName("is not needed for the list of the incidents, which comes from their page")
    void incidents() throws IOException {
        assertThat(HelpPages.asksForIncidents("incident")).isTrue();
        assertThat(HelpPages.asksForIncidents("incident", "--seed", "7", "list")).isTrue();
        assertThat(HelpPages.asksForIncidents("incident", "random")).isFalse();
        assertThat(HelpPages.incidents(Path.of("../../.."), Set.of()))
            .contains("  rotterdam    easy     One machine is busy, and two are bored");
        assertThat(HelpPages.incidents(Path.of("../../.."), Set.of("rotterdam"))).contains("Next: ./lab incident santos",
            "  rotterdam    easy     repaired  One machine is busy, and two are bored",
            "  santos       easy               No alarms and no invoices");
    }

    @ParameterizedTest(name = "lab {0}")
    @CsvSource(delimiter = '|', textBlock = """
        --help                | Usage: lab [-h]
        -h                    | Usage: lab [-h]
        help                  | Usage: lab [-h]
        dmeo --help           | Usage: lab [-h]
        help hint             | Usage: lab hint
        check 02 -h           | Usage: lab check
        author --help         | Usage: lab author [OPTIONS]
        author verify --help  | Usage: lab author verify
        """)
    @DisplayName("is replaced by the help of the command, if that is asked for")
    void help(String typed, String usage) throws Exception {
        assertThat(HelpPages.asksForHelp(typed.split(" "))).isTrue();
        assertThat(HelpPages.helpOf(Files.readAllLines(Path.of("COMMANDS.md")), typed.split(" "))).first().asString()
            .startsWith(usage);
    }

    @Test
    @DisplayName("is replaced by the short help, or with --all by the one with all commands")
    void allCommands() throws Exception {
        var page = Files.readAllLines(Path.of("COMMANDS.md"));

        assertThat(HelpPages.helpOf(page, "--help")).doesNotContain("For authors:");
        assertThat(HelpPages.helpOf(page, "--help", "--all")).contains("For authors:");
    }

    @Test
    @DisplayName("goes on without a mavenrc file that chooses an old Java, and says so if it then fails")
    void oldJavaInMavenrc() throws Exception {
        var refusal = "Unrecognized option: --enable-native-access=ALL-UNNAMED";

        var said = buildWith(folder.toString(),
            "@(if defined MAVEN_SKIP_RC (echo [ERROR] a slip) else (echo " + refusal + ")) & exit /b 1",
            "if [ -n \"$MAVEN_SKIP_RC\" ]; then echo '[ERROR] a slip'; else echo '" + refusal + "'; fi; exit 1");

        assertThat(said).contains("[ERROR] a slip", "without your mavenrc").doesNotContain("Install Maven");
    }

    @ParameterizedTest
    @CsvSource({"passed, false", "failed with message:, true"})
    @DisplayName("blames a mavenrc file only if the pom has rejected the Java")
    void enforcer(String result, boolean isBlamed) throws Exception {
        var said = build("a slip\n[INFO] Rule 0: org.apache.maven.enforcer.rules.version.RequireJavaVersion " + result);

        assertThat(said.contains("mavenrc")).as(said).isEqualTo(isBlamed);
    }

    private Path file(String name, int day) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.setLastModifiedTime(Files.writeString(folder.resolve(name), "x"), FileTime.from(day, TimeUnit.DAYS));
    }

    private String build(String error) throws Exception {
        return build(folder.toString(), "\033[0m[ERROR] " + error + "\n");
    }

    private String build(String root, String output) throws Exception {
        var answer = Files.writeString(folder.resolve("answer.txt"), output);
        return buildWith(root, "@type \"%s\" & exit /b 1".formatted(answer), "cat '%s'; exit 1".formatted(answer));
    }

    private String buildWith(String root, String batchFile, String shellScript) throws Exception {
        var isWindows = File.separatorChar == '\\';
        var maven = Files.writeString(folder.resolve(isWindows ? "mvn.cmd" : "mvn"),
            (isWindows ? batchFile : "#!/bin/sh\n" + shellScript) + System.lineSeparator());
        assertThat(maven.toFile().setExecutable(true)).isTrue();
        var builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Dlab.root=" + root,
            "-cp", System.getProperty("java.class.path"), Build.class.getName(), "list").redirectErrorStream(true);
        builder.environment().merge("PATH", folder + File.pathSeparator, (path, first) -> first + path);
        var process = builder.start();
        var said = new String(process.getInputStream().readAllBytes(), UTF_8).replace("\r\n", "\n");
        assertThat(process.waitFor()).as(said).isEqualTo(1);
        return said;
    }
}
