package brokerfromscratch.lab.classroom.deciding;

import static brokerfromscratch.lab.classroom.showing.SampleClass.typed;
import static brokerfromscratch.lab.classroom.showing.SampleClass.uploaded;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.showing.SampleClass;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A slash in a typed name")
class SlashInNameTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"Kim s/o One", "Kim D/O One", "Kim a/l One", "Kim A / P One", "Kim S/o. One", "One, Kim s/o",
        "Kim (d/o One)", "Kim s\u00a0/\u00a0o One"})
    @DisplayName("belongs to the name in s/o, d/o, a/l and a/p, even in a pair or from Moodle")
    void partOfName(String name) {
        assertThat(SampleClass.of(typed(name, 1)).totals()).containsExactly(name + " 1");
        assertThat(SampleClass.of(typed(name + "/Zoe", 1)).totals()).containsExactly(name + " 1", "Zoe 1");
        assertThat(SampleClass.of(uploaded("Kim One", name, 1)).totals()).containsExactly("Kim One 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Jonas/Ole", "Lena / Paul", "Kim A/Lea B", "Kim D/O'Two", "Kim S. / O. Two", "Ine\u0301s/O Two",
        "A/B"})
    @DisplayName("otherwise separates a pair")
    void pair(String names) {
        assertThat(SampleClass.of(typed(names, 1)).totals()).hasSize(2);
    }

    @Test
    @DisplayName("separates a pair if the roster has somebody on each side")
    void pairInRoster() throws IOException {
        assertThat(SampleClass.of(typed("Kim S/O Two", 1)).withRoster(folder, "Kim S,k", "O Two,o").totals())
            .containsExactly("Kim S 1", "O Two 1");
        assertThat(SampleClass.of(typed("Kim s/o Two", 1)).withRoster(folder, "Kim S,k").totals())
            .containsExactly("Kim S 0", "Kim s/o Two 1");
    }
}
