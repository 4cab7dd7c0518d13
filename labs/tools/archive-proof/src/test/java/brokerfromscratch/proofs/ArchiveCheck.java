package brokerfromscratch.proofs;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Checkout;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** With {@code -Darchive=FILE}, it tests that archive instead of making one. */
@DisplayName("The archive, unpacked in another home,")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it uses the script for a POSIX shell")
@Tag("release")
class ArchiveCheck {
    private static final String ADDRESS = "Open in a browser: ";

    private static Laptop laptop;

    @BeforeAll
    static void makeAndUnpack(@TempDir Path folder) throws IOException {
        var zip = System.getProperty("archive");
        if (zip == null) {
            zip = folder.resolve("course.zip").toString();
            var jar = Checkout.root().resolve("labs/tools/lab-command/target/lab-command.jar").toString();
            var made = Processes.run(Processes.java("-Dlab.root=" + Checkout.root(), "-jar", jar, "author", "archive", zip));
            assertThat(made.exitCode()).as(made.output()).isZero();
        }
        laptop = new Laptop(folder.resolve("café guest"), Checkout.root().resolve(zip));
    }

    @AfterEach
    void stopServers() {
        laptop.stopServers();
    }

    @Test
    @DisplayName("gives a verdict on the starter without a build, and makes its script executable again")
    void firstVerdict() throws IOException {
        laptop.lab(0, "start 13");

        assertThat(laptop.lab(1, "check 13")).contains("Step 1", "not written").doesNotContain("Maven");
        assertThat(laptop.course().resolve("lab")).isExecutable();
    }

    @Test
    @DisplayName("judges the failure tests without Maven, and has no Spring unless its maker asks for it")
    void failureTests() throws IOException {
        var tests = "shipping/OurAnswers.java";
        var exercise = laptop.course().resolve("labs/failure-tests");
        Files.copy(exercise.resolve("answers/" + tests), exercise.resolve("src/" + tests));

        assertThat(laptop.lab(1, "check 42 1")).contains("not written yet: the fix in Monitor1.java");
        assertThat(laptop.course().resolve("target/lab")).isDirectoryNotContaining("glob:**/spring-*");
    }

    @Test
    @DisplayName("passes the doctor's trials of a lab and of JShell, and runs the demo")
    void doctorAndDemo() throws IOException {
        assertThat(laptop.lab(0, "doctor")).contains("ok    labs", "ok    JShell", "ok    offline", "warn  Maven");
        laptop.lab(0, "demo");
    }

    @Test
    @DisplayName("compiles and runs the small broker, for Kafka's tools and for JShell")
    void smallBroker() throws IOException {
        var address = laptop.start("run 33 --finished --port 0", "Clients can connect to ");
        Files.writeString(laptop.course().resolve("target/small.jsh"), "produce(\"t\", \"v\")\n");

        assertThat(laptop.lab(0, "kafka topics --create --topic t --bootstrap-server " + address)).contains("Created topic t");
        assertThat(laptop.lab(0, "jshell 33 --finished --script target/small.jsh")).contains("acknowledged: t-0, offset 0");
    }

    @Test
    @DisplayName("serves the book with its playground, manuals and Javadoc, the slides, and the console")
    void pages() throws Exception {
        var book = laptop.start("book --port 0", ADDRESS);
        var move = request(book + "theme/brokers.js").header("Content-Type", "text/x-playground")
            .POST(HttpRequest.BodyPublishers.ofString("challenge=acks-1&moves=send"));

        assertThat(response(request(book + "chapters/02-segments.html"))).contains("HeaderScan");
        assertThat(response(request(book + "manuals/mini-broker/SETTINGS.html"))).contains("replacement.directory.id");
        assertThat(response(request(book + "javadoc/minibroker/testing/TestCluster.html"))).contains("awaitRecords");
        assertThat(response(move)).startsWith("{").doesNotStartWith("{\"error\"");
        assertThat(response(request(laptop.start("slides 02 --port 0", ADDRESS)))).contains("reveal.js");
        assertThat(response(request(laptop.start("console --port 0", ADDRESS)))).contains("console.css");
    }

    @Test
    @DisplayName("still has its book after a learner has saved a file that a page could include")
    void changedSource() throws IOException {
        var notes = Files.writeString(laptop.course().resolve("labs/02-segments/notes.jsh"), "cluster(1)\n");
        try {
            assertThat(laptop.lab(0, "book --no-serve")).contains("without that change", "index.html");
        } finally {
            Files.delete(notes);
        }
    }

    @Test
    @DisplayName("runs a night on call with the learner's code, is repaired with Kafka's tools, and goes on to the next incident")
    void night() throws IOException {
        var answer = "27-security/src/main/java/minibroker/security/Authorizer.java";
        Files.copy(laptop.course().resolve("solutions/" + answer), laptop.course().resolve("labs/" + answer), REPLACE_EXISTING);
        laptop.lab(0, "check 27 1");
        var brokers = laptop.start("incident night", "console --bootstrap ").split(" ")[0];
        assertThat(laptop.lab(1, "incident next")).contains("after a green verdict");

        laptop.lab(0, "kafka acls --add --allow-principal User:alarms --operation Read --group * --bootstrap-server " + brokers
            + " --command-config target/incident/admin.properties");

        assertThat(laptop.labUntilGreen("incident check")).contains("Authorizer (lab 27)", "That is 1 of 3");
        assertThat(laptop.lab(0, "incident")).containsPattern("busan +easy +repaired");
        laptop.lab(0, "incident next");
        assertThat(laptop.awaitLine("Call 2 of ")).isEqualTo("3.");
    }

    @Test
    @DisplayName("has all that Maven needs for a lab's checks and for JShell")
    void maven() throws IOException {
        var answer = "02-segments/src/main/java/minibroker/segment/HeaderScan.java";
        Files.copy(laptop.course().resolve("solutions/" + answer), laptop.course().resolve("labs/" + answer), REPLACE_EXISTING);

        assertThat(laptop.maven("-pl 02-segments test -Dtest=ScanCheck", "")).containsPattern("Tests run: [1-9]")
            .doesNotContain("[WARNING]");
        assertThat(laptop.maven("-N -Pjshell process-classes", "minibroker.EmbeddedBroker.class\n/exit\n"))
            .contains("==> class minibroker.EmbeddedBroker");
    }

    @Test
    @DisplayName("names the licence of each library whose jar has none inside")
    void licences() throws IOException {
        var named = List.of(Files.readString(laptop.course().resolve("THIRD-PARTY.txt")).split("[\\s,:]+"));
        var without = new ArrayList<String>();
        try (var files = Files.walk(laptop.course())) {
            for (var jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                if (needsLicence(jar)) {
                    without.add(jar.getFileName().toString().replaceFirst("-\\d.*", ""));
                }
            }
        }

        assertThat(without).isNotEmpty().filteredOn(library -> !named.contains(library))
            .as("libraries that are missing in labs/tools/lab-author/src/main/licenses/THIRD-PARTY.txt").isEmpty();
    }

    private static boolean needsLicence(Path jar) throws IOException {
        try (var entries = new ZipFile(jar.toFile())) {
            return !jar.toString().endsWith("-sources.jar") && entries.stream().noneMatch(entry ->
                entry.getName().matches("(?i)(META-INF/)?LICENSE(\\.txt|\\.md)?|META-INF/maven/brokerfromscratch/.*"));
        }
    }

    private static HttpRequest.Builder request(String address) {
        return HttpRequest.newBuilder(URI.create(address));
    }

    private static String response(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
