package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The help of lab jshell")
@ParameterizedClass(name = "with the {0} broker")
@ValueSource(strings = {"large", "small"})
class HelpTest {
    @Parameter
    private String broker;

    @BeforeEach
    void chooseBroker() {
        if (broker.equals("small")) {
            System.setProperty(OwnBroker.CLASS_PATH, "");
        }
    }

    @AfterEach
    void reset() {
        System.clearProperty(OwnBroker.CLASS_PATH);
        ShellCommands.printTo(System.out);
    }

    @Test
    @DisplayName("fits a screen of 80 by 24 with its prompts, and its overview names each subject")
    void oneScreen() {
        assertThat(Help.parts()).allSatisfy(part ->
            assertThat(part.strip().lines()).hasSizeLessThanOrEqualTo(21).allMatch(line -> line.length() < 80));
        assertThat(Help.subjects().keySet()).allSatisfy(subject ->
            assertThat(Help.parts().get(0)).containsAnyOf("\n" + subject + " ", "  help(\"" + subject + "\")"));
    }

    @Test
    @DisplayName("ends each statement with a semicolon or a brace, so that several can be pasted together")
    void semicolons() {
        assertThat(Help.subjects().values().stream().flatMap(String::lines)).allMatch(line -> line.matches("|//.*|.*[;.}]"));
    }

    @Test
    @DisplayName("explains each command")
    void complete() throws IOException {
        assertThat(EveryCommandTest.commands().stream().map(name -> name.replace("member.", ""))
            .filter(name -> Help.entries(name).isEmpty())).containsOnly("help", "toString");
    }

    @Test
    @DisplayName("finds the words of coordination, and leads from ZooKeeper to lab run")
    void coordination() {
        assertThat(about("quorum")).contains("quorum()");
        assertThat(about("raft")).contains("quorum()");
        assertThat(about("zookeeper")).contains("./lab run --brokers 3 --coordination zookeeper");
    }

    @Test
    @DisplayName("finds the example with a table and a join under those words")
    void joins() {
        assertThat(List.of("table", "tables", "KTable", "join", "joins", "leftJoin"))
            .allSatisfy(word -> assertThat(about(word)).contains("b.table(", "celsius.join("));
    }

    private static String about(String word) {
        var said = new ByteArrayOutputStream();
        ShellCommands.printTo(new PrintStream(said, true, StandardCharsets.UTF_8));
        ShellCommands.help(word);
        return said.toString(StandardCharsets.UTF_8);
    }
}
