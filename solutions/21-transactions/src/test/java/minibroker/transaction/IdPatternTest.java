package minibroker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A pattern for transactional ids")
class IdPatternTest {
    @Test
    @DisplayName("may have repetitions, unless they would fill the heap")
    void repetitions() {
        assertThat(ClientPatterns.compile("ship-[0-9]{2,4}").orElseThrow()).accepts("ship-123").rejects("ship-1");
        assertThat(ClientPatterns.compile("((a{999}){1,999}){999,}")).isEmpty();
    }
}
