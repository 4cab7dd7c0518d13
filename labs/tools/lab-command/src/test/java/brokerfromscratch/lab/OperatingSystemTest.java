package brokerfromscratch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A word of a command line")
class OperatingSystemTest {
    @Test
    @DisplayName("is shown as it can be typed: in quotes only if it has a blank or the like")
    void typed() {
        assertThat(OperatingSystem.typed("target/demo/run-1/d\u00e9p\u00f4t")).isEqualTo("target/demo/run-1/d\u00e9p\u00f4t");
        assertThat(OperatingSystem.typed("/a b/data")).isIn("'/a b/data'", "\"/a b/data\"");
    }

    @Test
    @DisplayName("is always in quotes for the script, and the shell cannot misread them")
    void quoted() {
        assertThat(OperatingSystem.quotedForShell("a b$c")).isEqualTo("'a b$c'");
        assertThat(OperatingSystem.quotedForShell("it's")).isEqualTo("'it'\\''s'");
    }
}
