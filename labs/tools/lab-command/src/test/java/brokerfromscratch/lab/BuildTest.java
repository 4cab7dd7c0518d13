package brokerfromscratch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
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
    @DisplayName("shows the reason of a failure, and blames the network for nothing else")
    void failedBuild() throws Exception {
        assertThat(build("Could not create local repository at /home/me/.m2/repository -> [Help 1]"))
            .contains("[ERROR] Could not create local repository at /home/me/.m2/repository\n", "cannot write to a folder");
        assertThat(build("Could not transfer artifact x from central: No space left on device -> [Help 1]"))
            .contains("The disk is full").doesNotContain("Check your network");
        assertThat(build("\tCould not transfer artifact x from central: Unknown host"))
            .contains("[ERROR] \tCould not transfer", "Check your network");
    }

    @Test
    @DisplayName("prints a line for each module, and no other of Maven's lines")
    void progress() throws Exception {
        assertThat(build("x\n[INFO] Building labs/tools/lab-command 6-SNAPSHOT   [23/23]\n[INFO] Building jar: /a 1/b.jar\n"))
            .contains("\n  [23/23] labs/tools/lab-command\n").doesNotContain("b.jar");
    }

    @Test
    @DisplayName("is one for the demo and the labs, and is repeated plainly if downloading side by side fails")
    void oneBuild() throws Exception {
        build("");

        assertThat(Files.readAllLines(folder.resolve("calls.txt"))).allMatch(call -> call.contains(":testkit,:lab-command"))
            .map(call -> call.contains(":download-0")).containsExactly(true, false);
    }

    @Test
    @DisplayName("first deletes the jars that cannot be opened, and makes the other commands build again")
    void brokenJars() throws Exception {
        var empty = Files.write(file("solutions/01-records/target/records.jar", 1), new byte[0]);
        var complete = empty.resolveSibling("complete.jar");
        new JarOutputStream(Files.newOutputStream(complete), new Manifest()).close();
        var half = Files.write(file("mini-broker/target/broker.jar", 1), Arrays.copyOf(Files.readAllBytes(complete), 60));
        var stamp = file("target/lab/built-for-console", 1);

        build("");

        assertThat(List.of(empty, half, complete)).filteredOn(Files::exists).containsExactly(complete);
        assertThat(Files.getLastModifiedTime(stamp).toMillis()).isZero();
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

        build("");

        assertThat(List.of(older, newer, empty, learners)).filteredOn(Files::exists).containsExactly(older, learners);
    }

    @Test
    @DisplayName("refuses a path that Java cannot have in a class path")
    void separatorInPath() throws Exception {
        assertThat(build(folder.resolve("a" + File.pathSeparator + "b").toString(), ""))
            .startsWith("lab: Java cannot work in a folder with a ");
    }

    @Test
    @DisplayName("includes the console only for the command that shows it")
    void console() {
        assertThat(Build.needsConsole("console", "--no-serve")).isTrue();
        assertThat(Build.needsConsole("run", "--port", "0", "--registry")).isTrue();
        assertThat(Build.needsConsole("run", "--port", "0")).isFalse();
        assertThat(Build.needsConsole("demo")).isFalse();
    }

    @Test
    @DisplayName("is not needed for the list of the incidents, which comes from their page")
    void incidents() throws IOException {
        assertThat(Build.asksForIncidents("incident")).isTrue();
        assertThat(Build.asksForIncidents("incident", "--seed", "7", "list")).isTrue();
        assertThat(Build.asksForIncidents("incident", "random")).isFalse();
        assertThat(Build.incidentsOf(Files.readAllLines(Path.of("../incidents/README.md"))))
            .contains("  rotterdam    easy     One machine is busy, and two are bored");
    }

    @ParameterizedTest(name = "lab {0}")
    @CsvSource(delimiter = '|', textBlock = """
        --help                | Usage: lab [-h]
        -h                    | Usage: lab [-h]
        help                  | Usage: lab [-h]
        dmeo --help           | Usage: lab [-h]
        help hint             | Usage: lab hint
        check 02 -h           | Usage: lab check
        author --help         | Usage: lab author [-h]
        author verify --help  | Usage: lab author verify
        """)
    @DisplayName("is replaced by the help of the command, if that is asked for")
    void help(String typed, String usage) throws Exception {
        assertThat(Build.asksForHelp(typed.split(" "))).isTrue();
        assertThat(Build.helpOf(Files.readAllLines(Path.of("COMMANDS.md")), typed.split(" "))).first().asString()
            .startsWith(usage);
    }

    @Test
    @DisplayName("is replaced by the short help, or with --all by the one with all commands")
    void allCommands() throws Exception {
        var page = Files.readAllLines(Path.of("COMMANDS.md"));

        assertThat(Build.helpOf(page, "--help")).doesNotContain("For authors:");
        assertThat(Build.helpOf(page, "--help", "--all")).contains("For authors:");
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
        var isWindows = File.separatorChar == '\\';
        var maven = Files.writeString(folder.resolve(isWindows ? "mvn.cmd" : "mvn"), (isWindows
            ? "@if \"%%1\"==\"-version\" (echo Apache Maven 3.9.0) else (echo %%*>>calls.txt& type \"%s\" & exit /b 1)%n"
            : "#!/bin/sh%n[ $1 = -version ] && echo Apache Maven 3.9.0 || { echo \"$*\" >>calls.txt; cat '%s'; exit 1; }%n")
            .formatted(answer));
        assertThat(maven.toFile().setExecutable(true)).isTrue();
        var builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Dlab.root=" + root,
            "-cp", "target/classes", Build.class.getName(), "list").redirectErrorStream(true);
        builder.environment().merge("PATH", folder + File.pathSeparator, (path, first) -> first + path);
        var process = builder.start();
        var said = new String(process.getInputStream().readAllBytes()).replace("\r\n", "\n");
        assertThat(process.waitFor()).as(said).isEqualTo(1);
        return said;
    }
}
