package minibroker.share;

import static minibroker.share.Acknowledgement.Type.ACCEPT;
import static minibroker.share.Acknowledgement.Type.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A worker's portion of suspects")
class SuspectPortionTest {
    private final SuspectPortion portion = new SuspectPortion();

    @Test
    @DisplayName("doubles each time the worker accepts all of it")
    void doubles() {
        assertThat(IntStream.generate(this::acceptAll).limit(5)).containsExactly(2, 4, 8, 16, 32);
    }

    @Test
    @DisplayName("starts over if the worker releases the last record, but not after a failure in between")
    void startsOver() {
        portion.acknowledged(List.of(new Acknowledgement(0, 1, RELEASE), new Acknowledgement(1, 4, ACCEPT)));
        assertThat(portion.size()).isEqualTo(4);

        portion.acknowledged(List.of(new Acknowledgement(4, 7, ACCEPT), new Acknowledgement(7, 8, RELEASE)));
        assertThat(portion.size()).isEqualTo(1);
    }

    @Test
    @DisplayName("doesn't overflow for a worker that never fails")
    void largest() {
        assertThat(IntStream.generate(this::acceptAll).limit(40)).isSorted().endsWith(Integer.MAX_VALUE);
    }

    private int acceptAll() {
        portion.acknowledged(List.of(new Acknowledgement(0, portion.size(), ACCEPT)));
        return portion.size();
    }
}
