package minibroker.security;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.simulator.SeededRuns;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static minibroker.security.TestListener.authenticate;
import static minibroker.security.TestListener.handshake;
import static minibroker.security.TestListener.plainLogin;
import static org.assertj.core.api.Assertions.assertThat;

@DisplayName("A login")
class LoginTest {
    private static final String SCRAM = "SCRAM-SHA-256";
    private static final byte[] REQUEST = TestListener.frame(ApiKeys.HEARTBEAT, 0, new HeartbeatRequestData());
    private static final byte[] BARE_PASSWORD = "\0alice\0alice-password".getBytes(UTF_8);
    private static final List<byte[]> ALICE = plainLogin("alice", "alice-password");

    private final Simulation simulation = new Simulation(1);
    private final TestListener listener = new TestListener(simulation, Map.of("connections.max.reauth.ms", "10000"));

    @Test
    @DisplayName("after version 0 of the handshake has bare frames")
    void bareFrames() {
        var client = listener.connect().send(List.of(handshake(0, "PLAIN"), BARE_PASSWORD, REQUEST));

        assertThat(client.responses.get(1)).isEmpty();
        assertThat(listener.served).containsExactly("alice");
    }

    @Test
    @DisplayName("is valid for its session, and can be repeated even after that")
    void sessions() {
        var client = listener.connect().send(ALICE);
        assertThat(client.lastAnswer().sessionLifetimeMs()).isEqualTo(10_000);
        simulation.runFor(10_000);
        client.send(ALICE).send(List.of(REQUEST));
        simulation.runFor(10_000);

        assertThat(client.send(List.of(REQUEST)).isClosed).isTrue();
        assertThat(listener.served).containsExactly("alice");
    }

    @Test
    @DisplayName("cannot be repeated as another user")
    void otherUser() {
        var client = listener.connect().send(ALICE).send(plainLogin("bob", "bob-password"));

        assertThat(client.lastAnswer().errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
        assertThat(client.isClosed).isTrue();
    }

    @Test
    @DisplayName("with SCRAM goes through the same steps for an unknown user as for a wrong password")
    void unknownUser() {
        listener.image = MetadataImage.of(List.of(ScramHashes.newSecret(),
                ScramHashes.ofSaltedPassword("carol", SCRAM, 8192, new byte[25], new byte[32])));
        var salts = new ArrayList<String>();
        var ends = new ArrayList<SaslAuthenticateResponseData>();
        for (var user : List.of("carol", "dave", "dave", "erin")) {
            var client = listener.connect().send(List.of(handshake(1, SCRAM), authenticate("n,,n=" + user + ",r=nonce")));
            var challenge = new String(client.lastAnswer().authBytes(), UTF_8).split(",");
            assertThat(challenge[2]).isEqualTo("i=8192");
            salts.add(challenge[1]);
            ends.add(client.send(List.of(authenticate("c=biws," + challenge[0] + ",p=" + "A".repeat(43) + "="))).lastAnswer());
        }

        assertThat(salts.get(1)).isEqualTo(salts.get(2)).isNotEqualTo(salts.get(3));
        assertThat(ends).containsOnly(ends.get(0)).allMatch(end -> end.errorCode() == Errors.SASL_AUTHENTICATION_FAILED.code());
    }

    @ParameterizedTest
    @ValueSource(ints = {980, 3_900})
    @DisplayName("with a very long name does not stop the broker")
    void longName(int length) {
        listener.connect().send(List.of(handshake(1, SCRAM), authenticate("n,,n=" + "a".repeat(length) + ",r=nonce")));
        listener.connect().send(ALICE).send(List.of(REQUEST));

        assertThat(listener.served).containsExactly("alice");
    }

    @Test
    @DisplayName("that is not finished ends after 30 seconds")
    void unfinished() {
        var finished = listener.connect().send(ALICE);
        var stalled = listener.connect();

        simulation.runFor(UnfinishedLogins.TIMEOUT_MS);

        assertThat(stalled.isClosed).isTrue();
        assertThat(finished.isClosed).isFalse();
    }

    @Test
    @DisplayName("keeps its place while it makes steps, and the next connection waits until one is finished")
    void othersWait() {
        var slow = fillListener();
        for (var step : List.of(handshake(1, SCRAM), authenticate("n,,n=alice,r=nonce"))) {
            simulation.runFor(UnfinishedLogins.LONGEST_STEP_MS * 2 / 3);
            assertThat(listener.makeRoom()).isFalse();
            slow.subList(1, slow.size()).forEach(client -> client.send(List.of(step)));
            slow.get(0).send(List.of(slow.get(0).responses.isEmpty() ? ALICE.get(0) : ALICE.get(1)));
        }

        assertThat(listener.makeRoom()).isTrue();
        assertThat(slow).noneMatch(client -> client.isClosed);
    }

    @Test
    @DisplayName("that makes no step loses its place to one that waits, and sooner if many before it were idle, too")
    void idleConnections() {
        var idle = fillListener();
        simulation.runFor(UnfinishedLogins.LONGEST_STEP_MS);
        idle.forEach(client -> client.send(List.of(TestListener.frame(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData()))));
        assertThat(idle).as("while nobody waits").noneMatch(client -> client.isClosed);

        for (int i = 0; i < 5 * TestListener.MOST_UNFINISHED; i++) {
            simulation.runFor(UnfinishedLogins.SHORTEST_STEP_MS / TestListener.MOST_UNFINISHED);
            assertThat(listener.makeRoom()).as("room for number %d", i).isTrue();
            listener.connect();
        }

        assertThat(idle.subList(TestListener.MOST_UNFINISHED / 2, idle.size())).allMatch(client -> client.isClosed);
    }

    @Test
    @DisplayName("that is among the oldest can finish slowly, however many others lose their place")
    void oldestFinish() {
        var crowd = fillListener();
        for (var step : ALICE) {
            simulation.runFor(UnfinishedLogins.LONGEST_STEP_MS);
            for (int i = 0; i < 2 * TestListener.MOST_UNFINISHED; i++) {
                simulation.runFor(UnfinishedLogins.SHORTEST_STEP_MS / TestListener.MOST_UNFINISHED);
                assertThat(listener.makeRoom()).isTrue();
                listener.connect();
            }
            crowd.getFirst().send(List.of(step));
        }

        crowd.getFirst().send(List.of(REQUEST));

        assertThat(crowd.getLast().isClosed).isTrue();
        assertThat(listener.served).containsExactly("alice");
    }

    private List<TestListener.Client> fillListener() {
        listener.stepMs = 20;
        return Stream.generate(listener::connect).limit(TestListener.MOST_UNFINISHED).toList();
    }

    @Test
    @DisplayName("with broken and reordered frames lets no request pass unless the right password has come before it")
    void brokenFrames() {
        var frames = List.of(handshake(1, "PLAIN"), ALICE.get(1), REQUEST, handshake(0, "PLAIN"), BARE_PASSWORD,
                handshake(1, SCRAM), authenticate("n,,n=alice,r=nonce"), authenticate("c=biws,r=nonce,p=AAAA"),
                authenticate("bob\0alice\0alice-password"), authenticate("\0bob\0alice-password"), handshake(1, "GSSAPI"));
        var loggedIn = new int[1];
        SeededRuns.of("solutions/27-security", LoginTest.class).check(300, run -> {
            var world = new TestListener(run.simulation(), Map.of());
            var sent = new ArrayList<>(frames.subList(0, 3));
            IntStream.range(0, run.random().nextInt(4)).forEach(any -> disturb(sent, frames, run.random()));
            sent.forEach(frame -> run.say("sends %s", HexFormat.of().formatHex(frame)));

            var client = world.connect().send(sent);
            run.simulation().runFor(UnfinishedLogins.TIMEOUT_MS);

            var hasPassword = sent.stream().anyMatch(each -> new String(each, UTF_8).contains(new String(BARE_PASSWORD, UTF_8)));
            assertThat(world.served).allMatch(user -> user.equals("alice") && hasPassword);
            assertThat(client.isClosed || hasPassword).as("closed, unless it has logged in").isTrue();
            loggedIn[0] += world.served.size();
            world.served.clear();
            world.connect().send(ALICE).send(List.of(REQUEST));
            assertThat(world.served).as("the next client").containsExactly("alice");
        });
        assertThat(loggedIn[0] > 0 || System.getProperty("seed") != null).as("some runs get through").isTrue();
    }

    private static void disturb(List<byte[]> sent, List<byte[]> frames, SplittableRandom random) {
        var index = random.nextInt(sent.size());
        var frame = sent.get(index).clone();
        switch (random.nextInt(5)) {
            case 0 -> Collections.swap(sent, index, random.nextInt(sent.size()));
            case 1 -> sent.add(index, frames.get(random.nextInt(frames.size())));
            case 2 -> sent.set(index, frames.get(random.nextInt(frames.size())));
            case 3 -> sent.set(index, Arrays.copyOf(frame, random.nextInt(frame.length + 5)));
            default -> {
                if (frame.length > 0) {
                    frame[random.nextInt(frame.length)] ^= (byte) (1 + random.nextInt(255));
                    sent.set(index, frame);
                }
            }
        }
    }
}
