package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The preview of a key or a value")
class PreviewTest {
    @Test
    @DisplayName("tells null from empty")
    void nothing() {
        assertThat(Preview.of(null)).isNull();
        assertThat(Preview.of(new byte[0])).isEqualTo(new Preview("", 0, false, false));
    }

    @Test
    @DisplayName("shows bytes that are no text in hexadecimal")
    void binary() {
        assertThat(Preview.of(new byte[] {0, 0, 0, 42})).isEqualTo(new Preview("00 00 00 2a", 4, true, false));
        assertThat(Preview.of(new byte[] {'a', (byte) 0xc3})).isEqualTo(new Preview("61 c3", 2, true, false));
    }

    @Test
    @DisplayName("cuts a long text between two characters")
    void longText() {
        assertThat(Preview.of(("\n" + "🚢".repeat(1_000)).getBytes(StandardCharsets.UTF_8)))
            .isEqualTo(new Preview("\n" + "🚢".repeat(499), 4_001, false, true));
    }
}
