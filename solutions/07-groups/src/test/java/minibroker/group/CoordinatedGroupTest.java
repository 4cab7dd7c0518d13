package minibroker.group;


import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.group.GroupEffect.Answer;
import minibroker.group.GroupMetadata.State;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@DisplayName("A coordinator")
class CoordinatedGroupTest {
    private static final String DYNAMIC = null;

    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("coordinator");
    private final Store store = new Store();
    private CoordinatedGroup group;

    @BeforeEach
    void givenAGroup() {
        node.boot(here -> group = new GroupCoordinator(here.loop(), here.env(), Settings.of(GroupSettings.ALL, Map.of(
                "group.max.size", "3", "group.initial.rebalance.delay.ms", "100")), store).findOrCreate("group"));
    }

    @Test
    @DisplayName("gives a new member an id first, and lets it join with that")
    void givesIds() {
        var first = join("", DYNAMIC);
        assertThat(first.error()).isEqualTo(Errors.MEMBER_ID_REQUIRED);
        assertThat(group.metadata().members()).isEmpty();

        assertThat(join(first.memberId(), DYNAMIC).error()).isEqualTo(Errors.NONE);
        assertThat(join("never-given", DYNAMIC).error()).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    @DisplayName("gives no id to a new member whose protocol does not fit, not even in place of a static one")
    void givesNoIdForAnotherProtocol() {
        var former = join("", "instance").memberId();
        sync(former);

        for (var instance : Arrays.asList(DYNAMIC, "instance")) {
            var stranger = new GroupMember("", instance, "client", "/host", 10_000, 10_000, "connect",
                    Map.of("range", GroupMember.NOTHING), GroupMember.NOTHING);
            assertThat(ask(answer -> group.join(stranger, true, answer)))
                    .containsExactly(new Answer("", Errors.INCONSISTENT_GROUP_PROTOCOL, group.metadata()));
        }
        assertThat(group.metadata().members()).containsOnlyKeys(former);
    }

    @Test
    @DisplayName("takes back an id that nobody has used for a session timeout")
    void takesIdsBack() {
        var first = join("", DYNAMIC);

        simulation.runFor(10_000);

        assertThat(join(first.memberId(), DYNAMIC).error()).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    @DisplayName("lets a static member restart without a rebalance, and refuses the process that was there before")
    void replacesStaticMembers() {
        var former = join("", "instance").memberId();
        assertThat(sync(former).error()).isEqualTo(Errors.NONE);

        var returning = join("", "instance");

        assertThat(returning.memberId()).isNotEqualTo(former);
        assertThat(returning.group().generation()).isEqualTo(1);
        assertThat(returning.group().leader()).isEqualTo(returning.memberId());
        assertThat(returning.group().state()).as("so the leader need not assign").isEqualTo(State.STABLE);
        assertThat(sync(returning.memberId()).error()).isEqualTo(Errors.NONE);
        assertThat(call(() -> group.heartbeat(former, "instance", 1))).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(store.saved("group").members()).containsOnlyKeys(returning.memberId());
    }

    @Test
    @DisplayName("removes a static member by its instance id alone")
    void removesByInstanceId() {
        join("", "instance");

        assertThat(call(() -> group.leave("", "other"))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(call(() -> group.leave("", "instance"))).isEqualTo(Errors.NONE);
        assertThat(group.state()).isEqualTo(State.EMPTY);
    }

    @Test
    @DisplayName("refuses members beyond group.max.size")
    void limitsTheSize() {
        for (int i = 0; i < 3; i++) {
            ask(answer -> group.join(member("", "instance-" + group.metadata().members().size()), true, answer));
        }

        assertThat(join("", "one-more").error()).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
    }

    @Test
    @DisplayName("answers no member before the group is saved, and goes back to what was saved if that fails")
    void savesFirst() {
        var member = join("", "instance").memberId();
        store.answer = Errors.NOT_COORDINATOR;

        assertThat(sync(member).error()).isEqualTo(Errors.NOT_COORDINATOR);

        assertThat(group.metadata()).isEqualTo(GroupMetadata.NEW);
    }

    @Test
    @DisplayName("gives no member its partitions from a save that has timed out, until another one succeeds")
    void savesAgainAfterATimeout() {
        var member = join("", "instance").memberId();
        store.answer = Errors.COORDINATOR_NOT_AVAILABLE;
        sync(member);

        assertThat(sync(member).error()).as("the retry").isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        store.answer = Errors.NONE;
        assertThat(sync(member).error()).isEqualTo(Errors.NONE);
        store.answer = Errors.COORDINATOR_NOT_AVAILABLE;
        assertThat(sync(member).error()).as("without another save").isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("also lets a member wait that asks for its partitions while the group is being saved")
    void waitsForARunningSave() {
        var first = ask(answer -> group.join(member("", "first"), true, answer));
        var ids = List.of(join("", "other").memberId(), first.get(0).memberId());
        var leader = group.metadata().leader();
        store.unfinished = new ArrayList<>();
        ask(answer -> group.sync(leader, null, 1, Map.of(), answer));

        var late = ask(answer -> group.sync(ids.get(ids.get(0).equals(leader) ? 1 : 0), null, 1, Map.of(), answer));
        assertThat(late).isEmpty();

        node.loop().submit(() -> store.unfinished.forEach(then -> then.accept(Errors.NONE)));
        simulation.runFor(1);
        assertThat(late).singleElement().returns(Errors.NONE, Answer::error);
    }

    @Test
    @DisplayName("lets the last member that leaves wait until the empty group is saved, and tells it the result")
    void savesBeforeALeaveIsAnswered() {
        var member = join("", "instance").memberId();
        sync(member);
        store.unfinished = new ArrayList<>();
        var answers = new ArrayList<Errors>();

        call(() -> group.leave(member, "instance"));
        group.whenSaved(answers::add);
        simulation.runFor(100);
        assertThat(answers).isEmpty();

        node.loop().submit(() -> store.unfinished.forEach(then -> then.accept(Errors.NOT_COORDINATOR)));
        simulation.runFor(1);
        assertThat(answers).containsExactly(Errors.NOT_COORDINATOR);
    }

    @Test
    @DisplayName("lets members commit in their generation, and others only while the group is empty")
    void decidesWhoMayCommit() {
        assertThat(call(() -> group.commitError("", DYNAMIC, -1))).isEqualTo(Errors.NONE);
        var member = join("", "instance").memberId();
        assertThat(call(() -> group.commitError(member, "instance", 1))).as("it does not know its partitions yet")
                .isEqualTo(Errors.REBALANCE_IN_PROGRESS);

        sync(member);

        assertThat(call(() -> group.commitError(member, "instance", 1))).isEqualTo(Errors.NONE);
        assertThat(call(() -> group.commitError(member, "instance", 0))).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(call(() -> group.commitError("", DYNAMIC, -1))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        ask(answer -> group.join(member("", "another"), true, answer));
        assertThat(call(() -> group.commitError(member, "instance", 1))).as("while it gives up its partitions")
                .isEqualTo(Errors.NONE);
    }

    // ---- scenario ----

    private Answer join(String memberId, String instance) {
        var answers = ask(answer -> group.join(member(memberId, instance), true, answer));
        simulation.runFor(200);
        return answers.get(0);
    }

    private Answer sync(String memberId) {
        var instance = group.metadata().members().get(memberId).groupInstanceId();
        return ask(answer -> group.sync(memberId, instance, group.metadata().generation(), Map.of(), answer)).get(0);
    }

    private static GroupMember member(String memberId, String instance) {
        return new GroupMember(memberId, instance, "client", "/host", 10_000, 10_000, "consumer",
                Map.of("range", GroupMember.NOTHING), GroupMember.NOTHING);
    }

    private List<Answer> ask(Consumer<Consumer<Answer>> request) {
        var answers = new ArrayList<Answer>();
        node.loop().submit(() -> request.accept(answers::add));
        simulation.runFor(1);
        return answers;
    }

    private Errors call(Supplier<Errors> request) {
        var answer = new ArrayList<Errors>();
        node.loop().submit(() -> answer.add(request.get()));
        simulation.runFor(1);
        return answer.get(0);
    }

    private static final class Store implements GroupStore {
        private final Map<String, GroupMetadata> groups = new LinkedHashMap<>();
        private Errors answer = Errors.NONE;
        private List<Consumer<Errors>> unfinished;                     // null if each save ends immediately

        @Override
        public Errors availability(String groupId) {
            return Errors.NONE;
        }

        @Override
        public boolean isLoading() {
            return false;
        }

        @Override
        public GroupMetadata saved(String groupId) {
            return groups.getOrDefault(groupId, GroupMetadata.NEW);
        }

        @Override
        public void save(String groupId, GroupMetadata group, Consumer<Errors> then) {
            if (answer == Errors.NONE || answer == Errors.COORDINATOR_NOT_AVAILABLE) {     // a timeout leaves it in the log
                groups.put(groupId, group);
            }
            if (unfinished == null) {
                then.accept(answer);
            } else {
                unfinished.add(then);
            }
        }

        @Override
        public void delete(String groupId, Consumer<Errors> then) {
            throw new AssertionError("nobody deletes it");
        }
    }
}
