package minibroker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A pattern for transactional ids")
class IdPatternTest {
    @Test
    @DisplayName("may have repetitions, unless they would fill the heap")
    void repetitions() {
        assertThat(ClientPatterns.compile("ship-[0-9]{2,4}").orElseThrow()).accepts("ship-123").rejects("ship-1");
        assertThat(ClientPatterns.compile("((a{999}){1,999}){999,}")).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ' ', value = {
        "[a-z]{1,32}\\.[a-z]{1,32}\\.[a-z]{1,32} eu.shop.orders",
        "id-[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12} id-0a1b2c3d-1111-2222-3333-444455556666",
        "(?i)([-[:alnum:]]{1,63}\\.){1,10}\\p{L}{2,249} A-1.b.Org",
        "(?:.{0,249})\\({1000}|\\x{61}{1,1000}|[(]{1000} aaa"})
    @DisplayName("may have many repetitions that follow each other")
    void ordinary(String pattern, String name) {
        assertThat(ClientPatterns.compile(pattern).orElseThrow()).accepts(name).rejects("?");
    }

    @Test
    @DisplayName("may consist of hundreds of patterns, as clients join them")
    void joined() {
        var pattern = IntStream.range(0, 500).mapToObj(n -> "(^shop\\.public\\.table-" + n + "-[0-9]{1,8})")
                .collect(Collectors.joining("|"));

        assertThat(ClientPatterns.compile(pattern).orElseThrow()).accepts("shop.public.table-499-1").rejects("shop");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"(a{999}\\)){999}", "(a{999}[)(]){999}", "(a{999}[])(]){999}", "(a{999}\\Q)(\\E){999}",
        "(a{999}[\\d-[:alpha:])(]){999}", "[!-[:alpha:](a{999}){999}]", "a{999}(?i){999}", "a{999}\\Q\\E{999}",
        "(a{999})?(?i){999}", "(a{999}){0,999}"})
    @DisplayName("cannot hide that its repetitions are nested")
    void hidden(String pattern) {
        assertThat(ClientPatterns.compile(pattern)).isEmpty();
    }

    @Test
    @DisplayName("cannot ignore the case of letters for which RE2/J would never return")
    void rareLetters() {
        assertThat(ClientPatterns.compile("(?i)\u1c80")).isEmpty();
        assertThat(ClientPatterns.compile("(?i)[a-\\x{2000}]")).isEmpty();
        assertThat(ClientPatterns.compile("(?i)m\u00fcller").orElseThrow()).accepts("M\u00dcLLER");
    }

    @Test
    @DisplayName("cannot overflow the stack")
    void deep() {
        assertThat(ClientPatterns.compile("(".repeat(10_000) + ")".repeat(10_000))).isEmpty();
        assertThat(ClientPatterns.compile("((a?b?){100}){90}c").orElseThrow()).rejects("d");
    }
}
