package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static ownbroker.Requests.HOUR_MS;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test begins in generation 2, with two members that wait for the leader's plan. */
@DisplayName("A group")
@FailsIfStuck
class GenerationsTest {
    private final State state = new State();
    private final Group group = new Group(state);
    private String leader;
    private String other;

    @BeforeEach
    @FailsIfStuck
    void twoMembers() throws Exception {
        leader = join("").get().memberId();
        var second = join("");
        join(leader).get();
        other = second.get().memberId();
    }

    @Test
    @DisplayName("holds each JoinGroup until all members have joined again, and its oldest member leads")
    void nextGeneration() throws Exception {
        var response = join(other);
        assertThat(response).isNotDone();
        assertRefused(heartbeat(leader, 2), Errors.REBALANCE_IN_PROGRESS);
        assertRefused(sync(leader, 2), Errors.REBALANCE_IN_PROGRESS);

        join(leader);

        assertThat(response.get().generationId()).isEqualTo(3);
        assertThat(response.get().leader()).isEqualTo(leader);
        assertThat(heartbeat(other, 3).get()).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("keeps holding a JoinGroup whose thread wakes up early")
    void earlyWakeUp() throws Exception {
        var waits = new CountDownLatch(3);
        var request = new JoinGroupRequestData() {
            /** The group reads this before each wait. */
            @Override
            public int sessionTimeoutMs() {
                waits.countDown();
                return waits.getCount() > 0 ? 1 : HOUR_MS;
            }
        }.setMemberId(other).setProtocols(Requests.join(other, "range").protocols());
        var response = ClientThread.start(state, () -> group.join(request, "test"));

        waits.await();
        join(leader);

        assertThat(response.get().generationId()).isEqualTo(3);
    }

    @Test
    @DisplayName("keeps its members in the order of their arrival, whatever their ids are")
    void order() throws Exception {
        var clients = List.of("zyxwvutsrqponml".split(""));
        for (var client : clients) {
            ClientThread.start(state, () -> group.join(Requests.join("", "range"), client));
        }
        join(other);
        join(leader);

        assertThat(group.describe().members()).extracting(member -> member.clientId()).containsSequence(clients);
    }

    @Test
    @DisplayName("gives its leader the subscription with which a member has joined last")
    void newSubscription() throws Exception {
        var request = Requests.join(other, "range");
        request.protocols().find("range").setMetadata(new byte[] {7});
        ClientThread.start(state, () -> group.join(request, "test"));

        assertThat(join(leader).get().members().get(1).metadata()).containsExactly(7);
    }

    @Test
    @DisplayName("holds a SyncGroup until the leader's plan arrives, and takes no other plan in that generation")
    void plan() throws Exception {
        var part = sync(other, 2, other, leader);
        assertThat(part).isNotDone();

        assertThat(sync(leader, 2, leader, other, "stranger").get()).containsExactly(0);

        assertThat(part.get()).containsExactly(1);
        assertThat(sync(leader, 2, other, leader).get()).containsExactly(0);
        assertThat(heartbeat(other, 2).get()).isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @DisplayName("refuses the requests of another generation")
    void otherGeneration(int generation) throws Exception {
        assertRefused(heartbeat(leader, generation), Errors.ILLEGAL_GENERATION);
        assertRefused(sync(leader, generation), Errors.ILLEGAL_GENERATION);
    }

    @Test
    @DisplayName("refuses an unknown member and one without a shared protocol, and doesn't rebalance for them")
    void strangers() throws Exception {
        for (var response : List.of(join("stranger"), sync("stranger", 2), heartbeat("stranger", 2), leave("stranger"))) {
            assertRefused(response, Errors.UNKNOWN_MEMBER_ID);
        }
        assertRefused(ClientThread.start(state, () -> group.join(Requests.join("", "sticky"), "test")),
            Errors.INCONSISTENT_GROUP_PROTOCOL);

        assertThat(heartbeat(leader, 2).get()).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("ends a waiting SyncGroup when its leader leaves, and goes on with the next oldest member")
    void leaderLeaves() throws Exception {
        var part = sync(other, 2);

        leave(leader);

        assertRefused(part, Errors.REBALANCE_IN_PROGRESS);
        assertThat(join(other).get().leader()).isEqualTo(other);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisplayName("refuses a SyncGroup whose thread has missed a whole rebalance, with or without a new plan")
    void missedRebalance(boolean hasPlan) throws Exception {
        var part = sync(other, 2);

        synchronized (state) {
            group.leave(leader);
            group.join(Requests.join(other, "range"), "test");
            if (hasPlan) {
                group.sync(new SyncGroupRequestData().setMemberId(other).setGenerationId(3));
            }
        }

        assertRefused(part, Errors.REBALANCE_IN_PROGRESS);
    }

    @Test
    @DisplayName("ends a waiting JoinGroup when it's dissolved")
    void dissolved() throws Exception {
        var response = join(other);

        run(group::dissolve);

        assertRefused(response, Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    @DisplayName("keeps a member that sends a heartbeat, and removes a silent one")
    void heartbeatRenews() throws Exception {
        endSessions();
        heartbeat(other, 2);

        run(group::expireMembers);

        assertThat(members()).containsOnlyKeys(other);
    }

    @Test
    @DisplayName("keeps a member while it holds its request, and begins a new session afterwards")
    void waitingRenews() throws Exception {
        var response = join(other);
        endSessions();

        run(group::expireMembers);
        response.get();
        run(group::expireMembers);

        assertThat(members()).containsOnlyKeys(other);
    }

    private Future<JoinGroupResponseData> join(String member) throws InterruptedException {
        return ClientThread.start(state, () -> group.join(Requests.join(member, "range"), "test"));
    }

    /** Sends a plan in which each reader's part is its index. */
    private Future<byte[]> sync(String member, int generation, String... readers) throws InterruptedException {
        var data = new SyncGroupRequestData().setMemberId(member).setGenerationId(generation);
        for (byte index = 0; index < readers.length; index++) {
            var part = new SyncGroupRequestAssignment().setMemberId(readers[index]).setAssignment(new byte[] {index});
            data.assignments().add(part);
        }
        return ClientThread.start(state, () -> group.sync(data));
    }

    private Future<Errors> heartbeat(String member, int generation) throws InterruptedException {
        return run(() -> group.heartbeat(new HeartbeatRequestData().setMemberId(member).setGenerationId(generation)));
    }

    private Future<Errors> leave(String member) throws InterruptedException {
        return run(() -> group.leave(member));
    }

    private Future<Errors> run(Runnable request) throws InterruptedException {
        return ClientThread.start(state, Executors.callable(request, Errors.NONE));
    }

    private Map<String, Member> members() {
        return PrivateFields.read(group, "members");
    }

    private void endSessions() {
        members().values().forEach(member -> member.sessionEndsAtMs -= 2 * HOUR_MS);
    }

    private static void assertRefused(Future<?> response, Errors error) {
        assertThatThrownBy(response::get).hasCause(error.exception());
    }
}
