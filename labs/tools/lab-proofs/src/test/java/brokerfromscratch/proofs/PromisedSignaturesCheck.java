package brokerfromscratch.proofs;

import static brokerfromscratch.proofs.PublicSignatures.REQUIRES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** This module depends only on the promised coordinates, so these must also bring each promised class. */
@DisplayName("What the last release has promised")
class PromisedSignaturesCheck {
    private static final Path ROOT = Path.of("../../..");
    private static final Path LIST = Path.of("promised-signatures.txt");
    private static final Pattern NAME = Pattern.compile("`((?:minibroker|brokerfromscratch)\\.[\\w.]+)`");
    private static final String ONLY_OURS = "Only this project implements it.";

    /** Compares first, because the new list would hide a broken promise. */
    @BeforeAll
    static void atARelease() throws IOException {
        if (System.getProperty("promises.update") != null) {
            requireReleasedSignatures();
            requireNoNewAbstractMethod();
            Files.writeString(LIST, String.join("\n", signatures()) + "\n");
        }
    }

    @Test
    @DisplayName("is still there, with the same signatures")
    void signaturesStay() throws IOException {
        requireReleasedSignatures();
    }

    private static void requireReleasedSignatures() throws IOException {
        var today = Set.copyOf(signatures());

        assertThat(Files.readAllLines(LIST).stream().filter(line -> !today.contains(line) && !line.contains(REQUIRES)))
            .as("lines of %s that no longer hold; see \"What is promised\" in CONTRIBUTING.md", LIST).isEmpty();
    }

    @Test
    @DisplayName("has no new abstract method, which would break the implementations of other projects")
    void implementationsStay() throws IOException {
        requireNoNewAbstractMethod();
    }

    private static void requireNoNewAbstractMethod() throws IOException {
        assertThat(newRequirements(Files.readAllLines(LIST)))
            .as("new abstract methods; give them a default, and see \"What is promised\" in CONTRIBUTING.md").isEmpty();
    }

    @Test
    @DisplayName("may get abstract methods only in a type that only this project implements")
    void onlyOurs() throws IOException {
        var withoutAbstractMethods = Files.readAllLines(LIST).stream().filter(line -> !line.contains(REQUIRES)).toList();

        assertThat(newRequirements(withoutAbstractMethods)).extracting(PromisedSignaturesCheck::typeIn)
            .contains("brokerfromscratch.testkit.story.SeededStory", "minibroker.simulator.SeededRuns$Scenario")
            .doesNotContain("minibroker.testing.TestCluster");
    }

    @Test
    @DisplayName("has something of each package that CONTRIBUTING.md names")
    void manualAgrees() throws IOException {
        var promised = Files.readAllLines(LIST);

        assertThat(namesInManual()).isNotEmpty()
            .as("labs/tools/lab-proofs/%s is stale; run: mvn -pl labs/tools/lab-proofs -am verify "
                + "-Dtest=PromisedSignaturesCheck \"-Dpromises.update\"", LIST)
            .allMatch(name -> promised.stream().anyMatch(line -> line.matches(Pattern.quote(name) + "(\\.[A-Z]| ).*")));
    }

    private static List<String> newRequirements(List<String> released) throws IOException {
        var types = released.stream().map(PromisedSignaturesCheck::typeIn).collect(Collectors.toSet());
        var added = signatures().stream()
            .filter(line -> line.contains(REQUIRES) && types.contains(typeIn(line)) && !released.contains(line)).toList();
        var sources = added.isEmpty() ? List.<Path>of() : sources();
        var breaking = new ArrayList<String>();
        for (var line : added) {
            if (!isOnlyOurs(typeIn(line), sources)) {
                breaking.add(line);
            }
        }
        return breaking;
    }

    private static String typeIn(String line) {
        return line.split(" ")[0];
    }

    /** Looks for the sentence in the type's own Javadoc, where it may be broken into lines. */
    private static boolean isOnlyOurs(String type, List<Path> sources) throws IOException {
        var file = type.split("\\$")[0].replace('.', '/') + ".java";
        var source = Files.readString(sources.stream().filter(path -> path.endsWith(file)).findFirst().orElseThrow());
        var declaration = Pattern.compile("\\A[^{;]*\\b(interface|class) " + type.replaceFirst(".*[.$]", "") + "\\b");
        return Stream.of(source.split("/\\*\\*")).skip(1).map(rest -> rest.split("\\*/", 2))
            .anyMatch(parts -> parts.length == 2 && declaration.matcher(parts[1]).find()
                && parts[0].replaceAll("[\\s*]+", " ").contains(ONLY_OURS));
    }

    /** Enters only folders of sources, because other modules create and delete files in their {@code target} meanwhile. */
    private static List<Path> sources() {
        return Stream.of("labs", "mini-broker", "solutions").flatMap(top -> filesIn(ROOT.resolve(top).toFile())).toList();
    }

    private static Stream<Path> filesIn(File folder) {
        return Stream.of(folder.listFiles(file -> !file.getName().matches("target|node_modules|\\..*")))
            .flatMap(file -> file.isDirectory() ? filesIn(file) : Stream.of(file.toPath()));
    }

    private static List<String> signatures() throws IOException {
        var lines = new ArrayList<String>();
        namesInManual().forEach(name -> lines.addAll(PublicSignatures.of(name)));
        try (var labs = Files.list(ROOT.resolve("labs"))) {
            for (var file : labs.map(lab -> lab.resolve("signatures.txt")).filter(Files::exists).sorted().toList()) {
                lines.addAll(checksumsOf(file));
            }
        }
        return lines;
    }

    /** A learner's class must have each of its signatures, so one more breaks a promise, too. A new class does not. */
    private static List<String> checksumsOf(Path signatures) throws IOException {
        var byClass = Files.readAllLines(signatures).stream().map(line -> line.replaceFirst(":\\d+$", "")).sorted()
            .collect(Collectors.groupingBy(line -> line.split("\t")[0], TreeMap::new, Collectors.toList()));
        return byClass.entrySet().stream().map(each -> "labs/%s: %s has the checksum %08x"
            .formatted(signatures.getParent().getFileName(), each.getKey(), each.getValue().hashCode())).toList();
    }

    private static List<String> namesInManual() throws IOException {
        return Files.readAllLines(ROOT.resolve("CONTRIBUTING.md")).stream().dropWhile(line -> !line.equals("## What is promised"))
            .skip(1).takeWhile(line -> !line.startsWith("## ")).filter(line -> line.startsWith("|"))
            .flatMap(row -> NAME.matcher(row).results()).map(name -> name.group(1)).sorted().toList();
    }
}
