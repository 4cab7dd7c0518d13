package brokerfromscratch.lab.classroom.deciding;

import static brokerfromscratch.lab.classroom.showing.SampleClass.typed;
import static brokerfromscratch.lab.classroom.showing.SampleClass.uploaded;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.showing.SampleClass;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A name with a letter such as an o with a stroke")
class PlainLettersTest {
    private static final String STROKE = "Bj\u00f8rn A";
    private static final String DOTS = "Bj\u00f6rn A";
    private static final String PLAIN = "Bjorn A";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"Bj\u00f8rn A,Bjorn A", "Bjorn A,Bj\u00f8rn A", "\u0141ucja A,A Lucja", "\u0110\u1eb7ng A,dang a",
        "I\u015f\u0131k A,ISIK A", "\u00de\u00f3r\u00f0ur A,Thordur A", "S\u00e6ther \u0152,Saether Oe", "\u0126al A,Hal A",
        "\u018fli \u0257\u0254,Eli Do", "Ka\u02bbi A,Ka'i A", "\u01ffle Gro\u00df,O\u0301le Gross"})
    @DisplayName("matches the roster when it's typed plainly: alone, in a pair and from Moodle")
    void plainly(String inRoster, String name) throws IOException {
        for (var grade : new Grade[] {typed(name, 1), uploaded(name, name, 1), uploaded("Zoe", "Zoe & " + name, 1)}) {
            assertThat(SampleClass.of(grade).withRoster(folder, inRoster, "Zoe").totals()).hasSize(2).contains(inRoster + " 1");
        }
    }

    @Test
    @DisplayName("stays apart from one that differs only in this letter")
    void apart() throws IOException {
        var inFolder = SampleClass.of(typed(STROKE, 1), typed("A Bjorn", 2), typed("A Bj\u00f6rn", 3));
        var inMoodle = SampleClass.of(uploaded(STROKE, "", 1), uploaded(PLAIN, "", 2));

        assertThat(inFolder.withRoster(folder, STROKE, PLAIN).totals()).contains(STROKE + " 1");
        assertThat(inFolder.withRoster(folder, STROKE, DOTS).totals()).contains(STROKE + " 1", DOTS + " 3").hasSize(2);
        assertThat(inMoodle.withRoster(folder, STROKE, PLAIN).totals()).containsExactlyInAnyOrder(STROKE + " 1", PLAIN + " 2");
        assertThat(inMoodle.withRoster(folder, STROKE).totals()).containsExactlyInAnyOrder(STROKE + " 1", PLAIN + " 2");
    }

    @Test
    @DisplayName("counts for nobody if it fits two people, until it's the alias of one")
    void fitsBoth() throws IOException {
        var sent = SampleClass.of(typed(PLAIN, 1));

        assertThat(sent.withRoster(folder, STROKE, DOTS).totals()).contains(STROKE + " 0", DOTS + " 0");
        assertThat(sent.withRoster(folder, STROKE, DOTS).summary()).contains(PLAIN + " fits several people in the roster");
        assertThat(sent.withRoster(folder, STROKE + "," + PLAIN, DOTS).totals()).contains(STROKE + " 1", DOTS + " 0");
        assertThat(sent.withRoster(folder, STROKE, "Zoe," + PLAIN).totals()).contains(STROKE + " 0", "Zoe 1");
    }

    @Test
    @DisplayName("counts for the person who is spelled exactly so")
    void exactly() throws IOException {
        var alone = SampleClass.of(typed(PLAIN, 1)).withRoster(folder, STROKE, PLAIN);
        assertThat(alone.totals()).contains(PLAIN + " 1", STROKE + " 0");
    }

    @Test
    @DisplayName("counts for a partner who differs from the sender only in an accent")
    void partnerOfLookalike() throws IOException {
        var sent = SampleClass.of(uploaded(PLAIN, DOTS + " & " + PLAIN, 1));
        assertThat(sent.totals()).containsExactlyInAnyOrder(PLAIN + " 1", DOTS + " 1");
        assertThat(sent.withRoster(folder, PLAIN, DOTS).totals()).containsExactlyInAnyOrder(PLAIN + " 1", DOTS + " 1");
    }

    @Test
    @DisplayName("can be a partner's first name alone")
    void firstName() throws IOException {
        assertThat(SampleClass.of(typed("Bjorn & Zoe", 1)).withRoster(folder, STROKE, "Zoe B").totals())
            .containsExactly(STROKE + " 1", "Zoe B 1");
    }

    @Test
    @DisplayName("is another name than the plain one if there is no roster")
    void withoutRoster() {
        assertThat(SampleClass.of(typed(STROKE, 1), typed(PLAIN + " & Zoe", 2)).totals()).contains(STROKE + " 1", PLAIN + " 2");
    }
}
