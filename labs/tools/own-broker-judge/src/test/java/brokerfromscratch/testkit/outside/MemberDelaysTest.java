package brokerfromscratch.testkit.outside;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A member of the check")
class MemberDelaysTest {
    private static final int LONG_MS = 120_000;

    private long nowMs;
    private final MemberDelays delays = new MemberDelays(() -> nowMs);

    @ParameterizedTest
    @CsvSource({
        "3000,   120000, 1500, 1500, false",
        "3000,   120000, 1501, 0,    true",
        "3000,   120000, 0,    1501, true",
        "120000, 1500,   751,  0,    true"})
    @DisplayName("is late if a heartbeat or its response takes more than half of its shorter timeout")
    void late(int sessionMs, int rebalanceMs, int silentMs, int responseMs, boolean isLate) {
        join(sessionMs, rebalanceMs, 0);

        heartbeat(silentMs, responseMs);

        assertThat(delays.wasAnyLate()).isEqualTo(isLate);
    }

    @Test
    @DisplayName("isn't late because the broker has held its JoinGroup or SyncGroup")
    void held() {
        join(2_000, LONG_MS, 4_000);
        ask(new SyncGroupRequestData().setMemberId("anna"), 4_000, new SyncGroupResponseData());
        join(2_000, LONG_MS, 4_000);
        heartbeat(300, 0);

        assertThat(delays.wasAnyLate()).isFalse();
    }

    @Test
    @DisplayName("isn't late if it's silent on purpose")
    void silentOnPurpose() {
        join(2_000, LONG_MS, 0);

        delays.forget("anna");
        heartbeat(4_000, 0);

        assertThat(delays.wasAnyLate()).isFalse();
    }

    private void join(int sessionMs, int rebalanceMs, int heldMs) {
        ask(new JoinGroupRequestData().setMemberId("anna").setSessionTimeoutMs(sessionMs).setRebalanceTimeoutMs(rebalanceMs),
            heldMs, new JoinGroupResponseData().setMemberId("anna"));
    }

    private void heartbeat(int afterMs, int responseMs) {
        nowMs += afterMs;
        ask(new HeartbeatRequestData().setMemberId("anna"), responseMs, new HeartbeatResponseData());
    }

    private void ask(ApiMessage request, int responseMs, ApiMessage response) {
        delays.sent(request);
        nowMs += responseMs;
        delays.answered(request, response);
    }
}
