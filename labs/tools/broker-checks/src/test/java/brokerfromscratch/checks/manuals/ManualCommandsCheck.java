package brokerfromscratch.checks.manuals;

import static brokerfromscratch.checks.manuals.MavenCommand.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The commands that no build runs")
@Tag("long")
class ManualCommandsCheck {
    private static final String LONG_TESTS = "labs/tools/LONG-TESTS.md";
    private static final String KAFKA_TESTS = "labs/tools/kafka-tests/";

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {LONG_TESTS, KAFKA_TESTS + "README.md", "labs/tools/registry-server/README.md",
        "mini-broker/TESTING.md", "mini-broker/bench/README.md", "mini-broker/deploy/kind/README.md", "CONTRIBUTING.md"})
    @DisplayName("name only tests, profiles and modules that exist")
    void names(String page) throws IOException {
        assertThat(missingIn(read(page))).as("after a renaming, update %s, too", page).isEmpty();
    }

    @Test
    @DisplayName("include Kafka's own tests, whose expected failures quote only lines that DIFFERENCES.md has")
    void quotations() throws IOException {
        var differences = read("mini-broker/DIFFERENCES.md");
        var lines = new YAMLMapper().readTree(read(KAFKA_TESTS + "expected-failures.yaml")).valueStream()
            .map(entry -> entry.path("line").asText()).toList();

        assertThat(lines).isNotEmpty().filteredOn(line -> line.isBlank() || !differences.contains(line))
            .as("%sexpected-failures.yaml quotes lines that DIFFERENCES.md lacks", KAFKA_TESTS).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        `"-Dtest=ManualCommandsCheck,GoneCheck"`                                   | no test GoneCheck
        `-Dtest='*GoneCheck'`                                                      | no test *GoneCheck
        `-Dtest=ManualCommandsCheck#gone`                                          | no test ManualCommandsCheck#gone
        `mvn -pl book verify`, or the same with `-Dtest=ManualCommandsCheck`       | no test ManualCommandsCheck
        `-Pgone -Dtest=ManualCommandsCheck`                                        | no profile gone
        `mvn -pl book verify -Papache`                                             | no profile apache
        `mvn -pl gone -am verify`                                                  | no module gone
        `mvn -f gone verify`                                                       | no module gone
        `mvn -pl labs/tools/kafka-tests verify`                                    | no module labs
        Run `GoneCheck`.                                                           | no test GoneCheck
        `ManualCommandsCheck.gone` fails.                                          | no test ManualCommandsCheck#gone
        `ManualCommandsCheck` has the methods `names` and `gone`.                  | no test ManualCommandsCheck#gone
        `"-Dclasses=kafka.server.FetchRequestTest,kafka.server.GoneTest#test.*"`   | no test GoneTest
        """)
    @DisplayName("are reported if they name something else, whatever the line breaks")
    void findsMissingNames(String paragraph, String finding) throws IOException {
        var page = "```\nmvn -pl labs/tools/broker-checks -am verify\n```\n\n`mvn verify`\n\n" + paragraph + "\n";

        assertThat(missingIn(page)).isEqualTo(missingIn(page.replace("\n", "\r\n"))).singleElement().asString()
            .startsWith(finding);
    }

    private static List<String> missingIn(String text) throws IOException {
        var page = new ManualPage(text);
        var kafkaClasses = read(KAFKA_TESTS + "classes.txt").lines().toList();
        var tests = page.tests().stream().filter(test -> !TestSources.ALL.has(test) && !isListed(test, kafkaClasses));
        return Stream.concat(page.commands().stream().flatMap(MavenCommand::missing), tests.map(test -> "no test " + test))
            .toList();
    }

    /** Kafka's methods are in jars that only its tests download, so we check only the class. */
    private static boolean isListed(String test, List<String> kafkaClasses) {
        return kafkaClasses.stream().anyMatch(line -> line.matches("[\\w.]+\\." + test.split("#")[0] + "(#.*)?"));
    }

    private static String read(String path) throws IOException {
        return Files.readString(ROOT.resolve(path));
    }
}
