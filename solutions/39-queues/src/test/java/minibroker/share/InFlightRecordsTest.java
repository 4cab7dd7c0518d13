package minibroker.share;

import static minibroker.share.Acknowledgement.Type.ACCEPT;
import static minibroker.share.Acknowledgement.Type.REJECT;
import static minibroker.share.Acknowledgement.Type.RELEASE;
import static minibroker.share.Acknowledgement.Type.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import minibroker.share.ShareState.Span;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The records in flight")
class InFlightRecordsTest {
    private static final ShareLimits LIMITS = new ShareLimits(3, 10);
    private static final Lock ANN = new Lock("ann", 100);
    private static final Lock BOB = new Lock("bob", 200);

    private InFlightRecords records = new InFlightRecords(ShareState.startingAt(0), LIMITS);

    @Test
    @DisplayName("go to one member each, lowest offset first, and only inside the window")
    void areLockedOnce() {
        assertThat(words(records.acquire(ANN, 0, 50, 3))).isEqualTo("0-2 ACQUIRED 1");
        assertThat(words(records.acquire(BOB, 0, 50, 50))).isEqualTo("3-9 ACQUIRED 1");
        assertThat(records.acquire(ANN, 0, 50, 50)).isEmpty();
    }

    @Test
    @DisplayName("move the start offset, and the window, only when the first of them is finished")
    void moveTheStart() {
        records.acquire(ANN, 0, 50, 50);
        acknowledge("ann", 1, 4, ACCEPT);
        acknowledge("ann", 4, 5, REJECT);
        assertThat(words(records.state().ranges()))
                .isEqualTo("0-0 ACQUIRED 1, 1-3 ACKNOWLEDGED 1, 4-4 ARCHIVED 1, 5-9 ACQUIRED 1");

        acknowledge("ann", 0, 1, ACCEPT);
        assertThat(records.state().startOffset()).isEqualTo(5);
        assertThat(words(records.acquire(BOB, 0, 50, 50))).isEqualTo("10-14 ACQUIRED 1");
    }

    @Test
    @DisplayName("come again after a release or the end of a lock, until their limit")
    void comeAgain() {
        records.acquire(ANN, 0, 1, 1);
        acknowledge("ann", 0, 1, RELEASE);
        assertThat(words(records.acquire(BOB, 0, 2, 2))).isEqualTo("0-0 ACQUIRED 2, 1-1 ACQUIRED 1");
        records.release(BOB::equals);
        records.acquire(ANN, 0, 2, 2);
        records.release(ANN::equals);

        assertThat(records.state()).isEqualTo(new ShareState(1, List.of(new RecordRange(1, 2, RecordState.AVAILABLE, 2, null))));
    }

    @Test
    @DisplayName("stay as they are if one acknowledgement of a request is about another member's record, or an unknown one")
    void areAcknowledgedTogether() {
        records.acquire(ANN, 0, 2, 2);
        records.acquire(BOB, 2, 3, 1);
        var before = records.state();

        assertThat(records.acknowledge("ann", List.of(new Acknowledgement(0, 1, ACCEPT), new Acknowledgement(1, 3, REJECT)), 0))
                .isFalse();
        assertThat(records.acknowledge("bob", List.of(new Acknowledgement(2, Long.MAX_VALUE, ACCEPT)), 0)).isFalse();
        assertThat(records.state()).isEqualTo(before);
    }

    @Test
    @DisplayName("keep a renewed lock, and their count")
    void areRenewed() {
        records.acquire(ANN, 0, 2, 2);
        acknowledge("ann", 1, 2, RENEW);
        records.release(lock -> lock.untilMs() <= 100);

        assertThat(words(records.state().ranges())).isEqualTo("0-0 AVAILABLE 1, 1-1 ACQUIRED 1");
    }

    @Test
    @DisplayName("skip billions of deleted offsets, but not a record that a member holds")
    void skip() {
        records.acquire(ANN, 0, 1, 1);
        records.skip(0, 5_000_000_000L);
        assertThat(records.state().startOffset()).isZero();

        acknowledge("ann", 0, 1, ACCEPT);
        assertThat(records.state()).isEqualTo(ShareState.startingAt(5_000_000_000L));
    }

    @Test
    @DisplayName("get their last delivery alone, and let others pass")
    void thirdDeliveryIsAlone() {
        for (int i = 0; i < 2; i++) {
            records.acquire(ANN, 2, 4, 2);
            records.release(ANN::equals);
        }
        assertThat(records.state().nextTogether(LIMITS)).isEqualTo(new Span(0, 2));
        records.acquire(ANN, 0, 2, 2);
        assertThat(records.state().nextTogether(LIMITS)).isEqualTo(new Span(4, LIMITS.window()));
        assertThat(records.state().nextSuspects(LIMITS)).isEqualTo(new Span(2, 3));
    }

    @Test
    @DisplayName("come in a portion of those with the fewest deliveries, and alone on their last")
    void portion() {
        var limits = new ShareLimits(5, 100);
        var state = new ShareState(0, List.of(failed(0, 2, 4), failed(2, 6, 3), failed(6, 9, 4)));

        assertThat(state.portion(state.nextSuspects(limits), 3)).isEqualTo(new Span(2, 5));
        assertThat(state.portion(state.nextSuspects(limits), 50)).isEqualTo(new Span(2, 6));
        assertThat(state.portion(state.truncatedTo(2).nextSuspects(limits), 50)).isEqualTo(new Span(0, 1));
    }

    @Test
    @DisplayName("come together if each has failed without a neighbour, unless the worker gets none")
    void scattered() {
        var state = new ShareState(0, List.of(failed(0, 1, 3), done(1, 10), failed(10, 11, 3), done(11, 20), failed(20, 30, 3)));
        var suspects = state.nextSuspects(new ShareLimits(5, 100));

        assertThat(state.portion(suspects, 1)).isEqualTo(new Span(0, 20));
        assertThat(state.portion(suspects, 0)).isEqualTo(new Span(0, 0));
    }

    @Test
    @DisplayName("don't wait for a suspect that is outside a window which has become smaller")
    void smallerWindow() {
        var state = new ShareState(0, List.of(failed(0, 1, 4), failed(200, 201, 3)));

        assertThat(state.nextSuspects(new ShareLimits(5, 100))).isEqualTo(new Span(0, 1));
    }

    private static RecordRange done(long first, long end) {
        return new RecordRange(first, end, RecordState.ACKNOWLEDGED, 1, null);
    }

    private static RecordRange failed(long first, long end, int deliveries) {
        return new RecordRange(first, end, RecordState.AVAILABLE, deliveries, null);
    }

    @Test
    @DisplayName("continue on a new leader without their locks, and those deliveries do not count")
    void continueElsewhere() {
        records.acquire(ANN, 0, 3, 3);
        acknowledge("ann", 0, 1, RELEASE);
        acknowledge("ann", 1, 2, ACCEPT);
        records.acquire(BOB, 0, 1, 1);
        records = new InFlightRecords(LostDeliveries.takeBack(records.state(), lock -> true), LIMITS);

        assertThat(words(records.state().ranges())).isEqualTo("0-0 AVAILABLE 1, 1-1 ACKNOWLEDGED 1");
    }

    @Test
    @DisplayName("can always be stored over an earlier state, but an earlier state with less progress never over them")
    void onlyMoveForward() {
        var random = new Random(39);
        for (int i = 0; i < 2_000; i++) {
            var before = records.state();
            var offset = before.startOffset() + random.nextInt(10);
            switch (random.nextInt(4)) {
                case 0 -> records.acquire(random.nextBoolean() ? ANN : BOB, offset, offset + 5, 3);
                case 1 -> records.release(BOB::equals);
                case 2 -> records = new InFlightRecords(LostDeliveries.takeBack(before, BOB::equals), LIMITS);
                default -> records.acknowledge("ann",
                        List.of(new Acknowledgement(offset, offset + 1, Acknowledgement.Type.values()[random.nextInt(5)])), 100);
            }
            var isSame = LostDeliveries.takeBack(before, lock -> true)
                    .equals(LostDeliveries.takeBack(records.state(), lock -> true));

            assertThat(error(before, records.state())).isEqualTo(Errors.NONE);
            assertThat(error(records.state(), before)).isEqualTo(isSame ? Errors.NONE : Errors.FENCED_STATE_EPOCH);
        }
    }

    private static Errors error(ShareState stored, ShareState written) {
        return WriteFencing.error(new StoredState(1, 1, stored), new StoredState(1, 1, written));
    }

    private void acknowledge(String memberId, long first, long end, Acknowledgement.Type type) {
        assertThat(records.acknowledge(memberId, List.of(new Acknowledgement(first, end, type)), 300)).isTrue();
    }

    private static String words(List<RecordRange> ranges) {
        return ranges.stream()
                .map(range -> range.first() + "-" + (range.end() - 1) + " " + range.state() + " " + range.deliveries())
                .collect(Collectors.joining(", "));
    }
}
