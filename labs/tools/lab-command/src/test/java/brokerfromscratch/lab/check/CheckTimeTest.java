package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The time of a check")
class CheckTimeTest {
    @Test
    @DisplayName("is its CPU time while it calculates, whatever else the computer does")
    void calculates() {
        assertThat(CheckTime.counted(500, 498, 1)).isEqualTo(498);
        assertThat(CheckTime.counted(500, 50, 0.12)).isEqualTo(50);
    }

    @Test
    @DisplayName("is the time that passes while it waits; on a busy computer, only a part of it")
    void waits() {
        assertThat(CheckTime.counted(500, 3, 1)).isEqualTo(500);
        assertThat(CheckTime.counted(500, 3, 0.5)).isEqualTo(250);
    }
}
