package brokerfromscratch.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** This module depends only on the promised coordinates, so these must also bring each promised class. */
@DisplayName("What the last release has promised")
class PromisedSignaturesCheck {
    private static final Path ROOT = Path.of("../../..");
    private static final Path LIST = Path.of("promised-signatures.txt");
    private static final Pattern NAME = Pattern.compile("`((?:minibroker|brokerfromscratch)\\.[\\w.]+)`");

    @BeforeAll
    static void atARelease() throws IOException {
        if (System.getProperty("promises.update") != null) {
            Files.writeString(LIST, String.join("\n", signatures()) + "\n");
        }
    }

    @Test
    @DisplayName("is still there, with the same signatures")
    void signaturesStay() throws IOException {
        var today = Set.copyOf(signatures());

        assertThat(Files.readAllLines(LIST).stream().filter(line -> !today.contains(line)))
            .as("lines of %s that no longer hold; see \"What is promised\" in CONTRIBUTING.md", LIST).isEmpty();
    }

    @Test
    @DisplayName("has something of each package that CONTRIBUTING.md names")
    void manualAgrees() throws IOException {
        var promised = Files.readAllLines(LIST);

        assertThat(namesInManual()).isNotEmpty()
            .allMatch(name -> promised.stream().anyMatch(line -> line.matches(Pattern.quote(name) + "(\\.[A-Z]| ).*")));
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
