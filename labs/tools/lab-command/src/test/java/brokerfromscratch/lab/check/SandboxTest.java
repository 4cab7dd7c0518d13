package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")          // each case needs a new JVM
@EnabledOnOs(OS.LINUX)
@DisplayName("Code in a sandbox")
class SandboxTest {

    private static Sandbox sandbox;

    @TempDir
    private Path folder;

    @BeforeAll
    static void find() throws IOException {
        try {
            sandbox = Sandbox.find();
        } catch (LabException none) {
            if (System.getenv("CI") != null) {
                throw none;
            }
            abort(none.getMessage());
        }
    }

    @Test
    @DisplayName("can't read a file, a variable or a port of ours, nor change its checks, but has a loopback of its own")
    void seesNothing() throws IOException {
        var file = Files.writeString(folder.resolve("private.txt"), "private");
        try (var port = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var lab = new SmallLab(folder).counting("return n;");
            lab.check("CountCheck", "@Step(1)", """
                file java.nio.file.Files.readString(java.nio.file.Path.of("%s"));
                variable System.getenv("HOME").length();
                ofParent java.nio.file.Files.readString(java.nio.file.Path.of("/proc/1/environ")).split("HOME=")[1].length();
                port new java.net.Socket("127.0.0.1", %d).close();
                checks java.nio.file.Files.writeString(java.nio.file.Path.of("../labs/98-tally/src/test/java/x"), "");
                ownPort new java.net.Socket("localhost", new java.net.ServerSocket(0).getLocalPort()).close();
                """.formatted(file, port.getLocalPort()));

            assertThat(check(lab, sandbox).checks()).filteredOn(CheckResult::passed).extracting(CheckResult::method)
                .containsExactly("ownPort");
            assertThat(check(lab, Sandbox.NONE).checks()).filteredOn(check -> !check.passed()).extracting(CheckResult::method)
                .as("without a sandbox").isSubsetOf("ofParent");
        }
    }

    @Test
    @DisplayName("leaves no process behind, even one that has lost its parent")
    void leavesNothing() throws IOException {
        var mark = UUID.randomUUID().toString();
        var lab = new SmallLab(folder).counting("return n;").check("CountCheck", "@Step(1)", """
            starts new ProcessBuilder("/bin/sh", "-c", "(while :; do :; done) & exit", "%s").start().waitFor();
            """.formatted(mark));

        assertThat(check(lab, sandbox).checks()).allMatch(CheckResult::passed);

        assertThat(ProcessHandle.allProcesses()).noneMatch(process -> process.info().commandLine().orElse("").contains(mark));
    }

    @Test
    @DisplayName("gets the same results, even if it prints past System.out, and then ends its process")
    void sameResults() throws IOException {
        var lab = new SmallLab(folder).counting("return n + 1;").check("CountCheck", "@Step(1)", """
            halts new java.io.FileOutputStream(java.io.FileDescriptor.out).write("bye".getBytes()); Runtime.getRuntime().halt(7);
            host expect("the name", java.net.InetAddress.getByName("127.0.0.1").getHostName()).toBe("localhost", "");
            wrong expect("count(1)", tally.count(1)).toBe(1, "");
            reads expect("the input", System.in.read()).toBe(-1, "");
            """);

        assertThat(check(lab, sandbox).checks()).hasSize(4).usingRecursiveFieldByFieldElementComparatorIgnoringFields("seconds")
            .isEqualTo(check(lab, Sandbox.NONE).checks());
    }

    @Test
    @DisplayName("doesn't run at all without bubblewrap")
    void needsBubblewrap() {
        assertThatThrownBy(() -> Sandbox.find(folder.toString())).hasMessageContaining("apt install bubblewrap");
    }

    @Test
    @DisplayName("doesn't run if the system forbids namespaces, and the message says that")
    void forbidden() throws IOException {
        Files.writeString(folder.resolve("bwrap"), "#!/bin/sh\necho 'bwrap: setting up uid map: Permission denied' >&2; exit 1\n")
            .toFile().setExecutable(true);
        assertThatThrownBy(() -> Sandbox.find(folder.toString())).hasMessageContainingAll("uid map", "user namespaces");
    }

    private static LabReport check(SmallLab lab, Sandbox sandbox) {
        try (var engine = SmallLab.engine(lab.home().getParent().getParent(), 5_000).in(sandbox)) {
            return engine.check(lab.job());
        }
    }
}
