package minibroker.share;

import static minibroker.share.Acknowledgement.Type.ACCEPT;
import static minibroker.share.Acknowledgement.Type.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A worker's portion of suspects")
class SuspectPortionTest {
    private final SuspectPortion portion = new SuspectPortion();

    @Test
    @DisplayName("grows by one for sixteen accepted records, because a pill may fail all of it")
    void growsSlowly() {
        acknowledge(new Acknowledgement(0, 31, ACCEPT));
        assertThat(portion.size()).isEqualTo(2);

        acknowledge(new Acknowledgement(31, 32, ACCEPT));
        assertThat(portion.size()).isEqualTo(3);
    }

    @Test
    @DisplayName("grows by one for each accepted record if the worker goes on after a failure")
    void doubles() {
        acknowledge(new Acknowledgement(0, 2, ACCEPT), new Acknowledgement(2, 3, RELEASE), new Acknowledgement(3, 8, ACCEPT));

        assertThat(portion.size()).isEqualTo(8);
    }

    @Test
    @DisplayName("starts over if a failure takes the next record with it, but not if only the last record fails")
    void startsOver() {
        acknowledge(new Acknowledgement(0, 32, ACCEPT), new Acknowledgement(32, 33, RELEASE));
        assertThat(portion.size()).isEqualTo(3);

        acknowledge(new Acknowledgement(33, 34, ACCEPT), new Acknowledgement(34, 35, RELEASE),
                new Acknowledgement(35, 36, RELEASE));
        assertThat(portion.size()).isEqualTo(1);
    }

    private void acknowledge(Acknowledgement... all) {
        portion.acknowledged(List.of(all));
    }
}
