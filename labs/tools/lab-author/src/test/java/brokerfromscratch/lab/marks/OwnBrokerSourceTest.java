package brokerfromscratch.lab.marks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A file of our own broker")
class OwnBrokerSourceTest {
    private static final String MARKED = """
        import java.util.List;
        import java.util.Map;
        class Broker {
            // tag::fields[]
            Map<String, String> topics;
            // end::fields[]
            List<String> offsets; // since::34
            // since::33
            void start() {
                // before::36 alone();
                elect(); // since::36
            }
            // end::33
        }
        """;

    @Test
    @DisplayName("has neither the lines nor the imports of later labs")
    void early() {
        assertThat(OwnBrokerSource.at(32, MARKED))
            .isEqualTo("import java.util.Map;\nclass Broker {\n    Map<String, String> topics;\n}\n");
    }

    @Test
    @DisplayName("has a line until the lab that replaces it, and never a mark")
    void replaced() {
        assertThat(OwnBrokerSource.at(35, MARKED)).contains("List<String> offsets;\n", "        alone();\n")
            .doesNotContain("elect", "::");
        assertThat(OwnBrokerSource.at(36, MARKED)).contains("        elect();\n").doesNotContain("alone", "::");
    }

    @Test
    @DisplayName("is empty before the lab in its first line, also with the line ends of Windows")
    void later() {
        assertThat(OwnBrokerSource.at(35, "// since::36\r\nclass Raft {\r\n}\r\n")).isBlank();
        assertThat(OwnBrokerSource.at(36, "// since::36\r\nclass Raft {\r\n}\r\n")).isEqualTo("class Raft {\n}\n");
    }
}
