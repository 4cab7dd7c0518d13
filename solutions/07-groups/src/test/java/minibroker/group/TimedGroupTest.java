package minibroker.group;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.group.GroupEffect.Answer;
import minibroker.group.GroupEffect.Save;
import minibroker.group.GroupMetadata.State;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@DisplayName("A group")
class TimedGroupTest {
    private static final int INITIAL_DELAY_MS = 3_000;
    private static final int REBALANCE_TIMEOUT_MS = 60_000;
    private static final int SESSION_TIMEOUT_MS = 10_000;

    private final TimedGroup group = new TimedGroup(0, GroupMetadata.NEW, INITIAL_DELAY_MS, line -> {});
    private long nowMs;

    @Test
    @DisplayName("waits for more members after the first one has joined, then begins its first generation")
    void gathers() {
        assertThat(join("a")).isEmpty();
        nowMs += 1_000;
        assertThat(join("b")).isEmpty();
        assertThat(group.nextTickMs()).isEqualTo(INITIAL_DELAY_MS);

        nowMs = INITIAL_DELAY_MS;

        assertThat(group.tick(nowMs)).extracting(TimedGroupTest::text).containsExactly("a: NONE", "b: NONE");
        assertThat(group.metadata().generation()).isEqualTo(1);
        assertThat(group.metadata().leader()).isEqualTo("a");
    }

    @Test
    @DisplayName("tells members their partitions when the leader has sent them, and is saved before that")
    void assigns() {
        givenJoined("a", "b");

        assertThat(sync("b", Map.of())).as("the leader has not synced yet").isEmpty();
        var effects = sync("a", Map.of("a", bytes("0"), "b", bytes("1")));

        assertThat(effects).extracting(TimedGroupTest::text).containsExactly("save", "a: NONE", "b: NONE");
        assertThat(group.state()).isEqualTo(State.STABLE);
        assertThat(((Save) effects.get(0)).group().members().get("b").assignment()).isEqualTo(bytes("1"));
    }

    @Test
    @DisplayName("makes all members join again when another one comes, and ends no generation before they have")
    void rebalances() {
        givenStable("a", "b");

        assertThat(join("c")).isEmpty();
        assertThat(heartbeat("a")).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        assertThat(join("a")).isEmpty();

        assertThat(join("b")).extracting(TimedGroupTest::text).containsExactly("a: NONE", "b: NONE", "c: NONE");
        assertThat(group.metadata().generation()).isEqualTo(2);
    }

    @Test
    @DisplayName("does not listen to a member that missed a generation")
    void refusesOldGenerations() {
        givenStable("a", "b");
        join("a");
        join("b");                                                    // generation 2

        assertThat(group.heartbeat(nowMs, "b", 1)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(group.sync(nowMs, "a", 1, Map.of("a", bytes("0")))).extracting(TimedGroupTest::text)
                .containsExactly("a: ILLEGAL_GENERATION");
        assertThat(group.heartbeat(nowMs, "c", 2)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    @DisplayName("goes on without a member that does not join again in time")
    void doesNotWaitForEver() {
        givenStable("a", "b");
        join("a");

        beatUntil(nowMs + REBALANCE_TIMEOUT_MS, "b");

        assertThat(group.metadata().members()).containsOnlyKeys("a");
        assertThat(group.state()).isEqualTo(State.COMPLETING_REBALANCE);
    }

    @Test
    @DisplayName("begins a rebalance when a member is silent for longer than its session timeout")
    void noticesSilence() {
        givenStable("a", "b");

        nowMs += SESSION_TIMEOUT_MS - 1;
        heartbeat("a");
        assertThat(group.tick(nowMs)).isEmpty();
        nowMs += 1;
        group.tick(nowMs);

        assertThat(group.metadata().members()).containsOnlyKeys("a");
        assertThat(heartbeat("a")).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
    }

    @Test
    @DisplayName("removes a leader that never sends the partitions, and lets the others join again")
    void survivesALeaderThatHangs() {
        givenJoined("a", "b");
        sync("b", Map.of());

        nowMs += SESSION_TIMEOUT_MS;

        assertThat(group.tick(nowMs)).extracting(TimedGroupTest::text).containsExactly("b: REBALANCE_IN_PROGRESS");
        assertThat(join("b")).extracting(TimedGroupTest::text).containsExactly("b: NONE");
        assertThat(group.metadata().leader()).isEqualTo("b");
    }

    @Test
    @DisplayName("removes a member that sends heartbeats but never asks for its partitions")
    void removesWhoDoesNotSync() {
        givenJoined("a", "b");
        sync("a", Map.of());

        beatUntil(nowMs + REBALANCE_TIMEOUT_MS, "a", "b");

        assertThat(group.metadata().members()).containsOnlyKeys("a");
    }

    @Test
    @DisplayName("does not rebalance for a follower that joins again as it was, but does so for a leader")
    void tellsAgain() {
        givenStable("a", "b");

        assertThat(join("b")).extracting(TimedGroupTest::text).containsExactly("b: NONE");
        assertThat(group.state()).isEqualTo(State.STABLE);

        join("a");
        assertThat(group.state()).isEqualTo(State.PREPARING_REBALANCE);
    }

    @Test
    @DisplayName("selects the protocol that most members prefer among those that all support")
    void votes() {
        group.join(nowMs, member("a", null, "range", "sticky"));
        group.join(nowMs, member("b", null, "sticky", "range"));
        group.join(nowMs, member("c", null, "own", "sticky", "range"));
        assertThat(group.join(nowMs, member("d", null, "own"))).extracting(TimedGroupTest::text)
                .containsExactly("d: INCONSISTENT_GROUP_PROTOCOL");

        nowMs += INITIAL_DELAY_MS;
        group.tick(nowMs);

        assertThat(group.metadata().protocol()).isEqualTo("sticky");
    }

    @Test
    @DisplayName("is empty, and saved as such, when the last member has left")
    void becomesEmpty() {
        givenStable("a");

        assertThat(group.leave(nowMs, "a")).extracting(TimedGroupTest::text).containsExactly("save");

        assertThat(group.state()).isEqualTo(State.EMPTY);
        assertThat(group.metadata().generation()).isEqualTo(2);
        assertThat(group.nextTickMs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    @DisplayName("keeps the place of a static member that is absent during a rebalance, until its session ends")
    void keepsStaticMembers() {
        group.join(nowMs, member("a", null, "range"));
        group.join(nowMs, member("s", "instance", "range"));
        nowMs += INITIAL_DELAY_MS;
        group.tick(nowMs);
        sync("s", Map.of());
        sync("a", Map.of());

        join("a");
        beatUntil(nowMs + REBALANCE_TIMEOUT_MS, "s");

        assertThat(group.metadata().generation()).isEqualTo(2);
        assertThat(group.metadata().members()).containsOnlyKeys("a", "s");
    }

    @Test
    @DisplayName("continues as it was saved, with a full session timeout for each member")
    void continues() {
        givenStable("a", "b");

        var next = new TimedGroup(500_000, group.metadata(), INITIAL_DELAY_MS, line -> {});

        assertThat(next.heartbeat(500_000, "a", 1)).isEqualTo(Errors.NONE);
        assertThat(next.nextTickMs()).isEqualTo(500_000 + SESSION_TIMEOUT_MS);
        assertThat(next.metadata()).isEqualTo(group.metadata());
    }

    // ---- scenario ----

    private void givenJoined(String... members) {
        for (var member : members) {
            join(member);
        }
        nowMs += INITIAL_DELAY_MS;
        group.tick(nowMs);
    }

    private void givenStable(String... members) {
        givenJoined(members);
        for (int i = members.length - 1; i >= 0; i--) {               // the leader last
            sync(members[i], Map.of());
        }
    }

    private List<GroupEffect> join(String memberId) {
        return group.join(nowMs, member(memberId, null, "range"));
    }

    private static GroupMember member(String memberId, String instance, String... protocols) {
        var subscriptions = new LinkedHashMap<String, ByteBuffer>();
        for (var protocol : protocols) {
            subscriptions.put(protocol, bytes("topics"));
        }
        return new GroupMember(memberId, instance, "client", "/host", REBALANCE_TIMEOUT_MS, SESSION_TIMEOUT_MS, "consumer",
                subscriptions, GroupMember.NOTHING);
    }

    private List<GroupEffect> sync(String memberId, Map<String, ByteBuffer> assignments) {
        return group.sync(nowMs, memberId, group.metadata().generation(), assignments);
    }

    private Errors heartbeat(String memberId) {
        return group.heartbeat(nowMs, memberId, group.metadata().generation());
    }

    /** Time passes, in which only these members send heartbeats. */
    private void beatUntil(long endMs, String... members) {
        while (nowMs < endMs) {
            nowMs = Math.min(endMs, nowMs + 1_000);
            for (var member : members) {
                heartbeat(member);
            }
            group.tick(nowMs);
        }
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes());
    }

    private static String text(GroupEffect effect) {
        return effect instanceof Answer answer ? answer.memberId() + ": " + answer.error() : "save";
    }
}
