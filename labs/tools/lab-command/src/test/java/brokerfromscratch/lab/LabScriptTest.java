package brokerfromscratch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The script lab")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "this script needs a POSIX shell; Windows has lab.cmd")
class LabScriptTest {
    private static final String REPEATS_ITS_ARGUMENTS = "echo \"$@\"";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("finds its folder also from inside a folder that is a symbolic link")
    void symbolicLink() throws Exception {
        write(folder.resolve("bin/java"), REPEATS_ITS_ARGUMENTS);
        var project = project();
        Files.createDirectories(project.resolve("labs/tools/lab-command"));
        var link = Files.createSymbolicLink(folder.resolve("my-labs"), project.resolve("labs"));

        assertThat(said("cd '" + link.resolve("tools") + "' && ../../lab list"))
            .contains("-Dlab.root=" + project.toRealPath() + " ");
    }

    @Test
    @DisplayName("becomes a broker, but not a cluster, which has three processes")
    void becomesABroker() throws Exception {
        write(folder.resolve("bin/java"), REPEATS_ITS_ARGUMENTS);
        var lab = project().resolve("lab");

        assertThat(said(lab + " run --port 0")).contains("-Dlab.become=");
        assertThat(said(lab + " run")).contains("-Dlab.become=");
        assertThat(said(lab + " run --brokers 3 --port 0")).doesNotContain("-Dlab.become=");
        assertThat(said(lab + " run --port 0 --brokers=3")).doesNotContain("-Dlab.become=");
    }

    @Test
    @Tag("long")
    @DisplayName("builds with a program that needs no library, and refuses an old Maven before it runs a goal")
    void build() throws Exception {
        assertThat(said(freshClone() + " list; echo $?")).startsWith("lab: Maven 3.9.11 was found; 3.10 or newer is needed.")
            .contains("maven.apache.org").endsWith("\n1\n");
        assertThat(folder.resolve("project/target/lab/build.log")).doesNotExist();
    }

    @Test
    @Tag("long")
    @DisplayName("shows the help in a fresh clone without a build, and ends with 0")
    void help() throws Exception {
        assertThat(said(freshClone() + " run --help; echo $?")).startsWith("Usage: lab run ").endsWith("\n0\n")
            .doesNotContain("Maven", "```");
    }

    @Test
    @DisplayName("refuses a path that Java cannot have in a class path")
    void colonInPath() throws Exception {
        assertThat(said(Files.move(project(), folder.resolve("a:b")).resolve("lab") + " list"))
            .startsWith("lab: Java cannot work in a folder with a colon");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    @DisplayName("replaces a collector and an initial heap that the environment chooses, and keeps the other options")
    void collector(String variable) throws Exception {
        write(folder.resolve("bin/java"), "printenv " + variable);

        assertThat(said(variable + "='-Da=\"b  c\" -XX:+UseG1GC -Xms512m -Xss2m' " + project().resolve("lab") + " doctor"))
            .endsWith("-Da=\"b  c\" -XX:+UseSerialGC -Xms0 -Xss2m\n");
    }

    @Test
    @DisplayName("becomes only the command line that lab has written for it, and shows what the JVM prints")
    void warningOfTheJvm() throws Exception {
        write(folder.resolve("bin/java"), """
            echo '[0.001s][warning][pagesize] no large pages'
            for word; do case $word in -Dlab.become=*) echo "echo 'the broker'" > "${word#*=}"; esac; done""");
        var temporary = Files.createDirectories(folder.resolve("temporary files"));

        assertThat(said("TMPDIR='" + temporary + "' " + project().resolve("lab") + " run"))
            .isEqualTo("[0.001s][warning][pagesize] no large pages\nthe broker\n");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    @DisplayName("says which Java it has found if that cannot compile for Java 25")
    void noJdk() throws Exception {
        assertThat(saidWithJava("21.0.2", "error: release version 25 not supported")).startsWith("lab: Java 21.0.2 was found (")
            .contains("25 or newer is needed");
        assertThat(saidWithJava("26-ea", "java.lang.module.FindException: Module jdk.compiler not found"))
            .startsWith("lab: There is no compiler in Java 26-ea").contains("a JDK is needed");
    }

    @Test
    @DisplayName("shows the compiler's own reason if that proves no cause")
    void brokenCompiler() throws Exception {
        assertThat(saidWithJava("25.0.3", "java.lang.OutOfMemoryError: Metaspace"))
            .endsWith("doesn't start:\njava.lang.OutOfMemoryError: Metaspace\n").doesNotContain("Install");
    }

    @Test
    @DisplayName("shows the reason of a Java that doesn't start, once, and doesn't call it missing")
    void javaDoesNotStart() throws Exception {
        assertThat(said("JAVA_TOOL_OPTIONS=-Xmx1k " + project().resolve("lab") + " list; echo $?")).startsWith("lab: ")
            .containsOnlyOnce("Too small maximum heap").doesNotContain("Install").endsWith("\n1\n");
    }

    @Test
    @DisplayName("says what to install if there is no Java in JAVA_HOME")
    void noJava() throws Exception {
        assertThat(said("JAVA_HOME='" + folder + "' " + project().resolve("lab") + " list"))
            .contains("there is no java in its bin", "Install a JDK");
    }

    private String saidWithJava(String version, String refusal) throws Exception {
        write(folder.resolve("bin/java"), """
            case $* in
                *javac*|*UpToDate) echo '%s'; exit 1 ;;
                *) echo 'openjdk version "%s"'
            esac""".formatted(refusal, version));
        return said(project().resolve("lab") + " list");
    }

    /** Returns the script of a project in which nothing is built. Its Maven is too old for a build. */
    private Path freshClone() throws IOException {
        write(folder.resolve("bin/mvn"), "echo 'Apache Maven 3.9.11 (3e54c93)'");
        for (var part : List.of("labs/tools/lab-command/src", "labs/tools/lab-command/COMMANDS.md", "mini-broker/cluster/src")) {
            var link = project().resolve(part);
            Files.createDirectories(link.getParent());
            Files.createSymbolicLink(link, Path.of("../../..", part).toRealPath());
        }
        return folder.resolve("project/lab");
    }

    private Path project() throws IOException {
        return write(folder.resolve("project/lab"), Files.readString(Path.of("../../../lab"))).getParent();
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.startsWith("#!") ? text : "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    /** All that a command in a shell prints. */
    private String said(String command) throws Exception {
        var builder = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        builder.environment().remove("JAVA_HOME");
        builder.environment().merge("PATH", folder.resolve("bin") + ":" + System.getProperty("java.home") + "/bin:",
            (path, first) -> first + path);
        var process = builder.start();
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
