package ownbroker.checks.rules;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.Errors;

/**
 * Plays the consumers of one {@code Group}, which are known by their names. The real {@code join} would block, so this class
 * does what that method does before and after its wait.
 */
abstract class GroupScenario extends Scenario {
    static final int SESSION_SECONDS = 45;
    static final int REBALANCE_SECONDS = 300;
    private static final List<String> NAMES = List.of("Anna", "Ben", "Cleo", "Dora", "Emil", "Finn", "Gita", "Hugo");

    private final Map<String, Yours> consumers = new LinkedHashMap<>();
    private Yours group;

    /** Creates an empty group, or skips the test until the group has this method. */
    void newGroup(String method) {
        Yours.need("Group", method);
        startOver();
        consumers.clear();
        group = Yours.has("Group", "state") ? Yours.create("Group", Yours.create("State")) : Yours.create("Group");
    }

    /** Creates a group whose members have their plan and are reading. The first one leads. */
    void stableGroup(String method, String... names) {
        newGroup(method);
        Stream.of(names).forEach(name -> add(name, "range").write("hasRejoined", true));
        tell("A new group gets JoinGroup from %s.", String.join(", ", names));
        andRespond(() -> group.call("rebalance"));
        expect("the generation", 1, generation(), "All members have joined, so rebalance has nobody to wait for.");
        sendPlan(names[0]);
        startOver();
        tell("A group is stable in generation 1, with the members %s.", names());
        if (method.equals("rebalance")) {
            tell("They joined in an earlier rebalance, which your method completed. It left hasRejoined set for %s.",
                Stream.of(names).filter(name -> member(name).read("hasRejoined", Boolean.class))
                    .reduce((some, next) -> some + ", " + next).orElse("nobody"));
        }
    }

    Yours group() {
        return group;
    }

    Yours member(String name) {
        return consumers.get(name);
    }

    String idOf(String name) {
        return member(name).read("id", String.class);
    }

    int generation() {
        return group.read("generation", Integer.class);
    }

    /** Returns the names of the consumers that are members. */
    List<String> names() {
        return consumers.keySet().stream().filter(name -> members().containsKey(idOf(name))).toList();
    }

    /** Adds a member without a rebalance. Its subscriptions are texts such as "Anna/range". */
    Yours add(String name, String... protocols) {
        var request = new JoinGroupRequestData().setSessionTimeoutMs(SESSION_SECONDS * 1_000)
            .setRebalanceTimeoutMs(REBALANCE_SECONDS * 1_000);
        Stream.of(protocols).forEach(protocol -> request.protocols().add(new JoinGroupRequestProtocol().setName(protocol)
            .setMetadata((name + "/" + protocol).getBytes(StandardCharsets.UTF_8))));
        var member = Yours.create("Member", name);
        member.write("request", request);
        consumers.put(name, member);
        members().put(idOf(name), member.object());
        return member;
    }

    void join(String name) {
        tell(consumers.containsKey(name) ? "%s joins again." : "%s joins.", name);
        var member = consumers.containsKey(name) ? member(name) : add(name, "range");
        member.write("hasRejoined", true);
        andRespond(() -> {
            group.call("rebalance");
            hold(name, true);
        });
    }

    void leave(String name) {
        tell("%s leaves.", name);
        andRespond(() -> group.call("leave", idOf(name)));
    }

    /** Runs a call of the group. If it begins a generation, all members get their responses. */
    void andRespond(Runnable call) {
        var before = generation();
        call.run();
        if (generation() != before) {
            names().forEach(name -> hold(name, false));
        }
    }

    /** Begins or ends the wait of a member's request, as {@code waitWhile} does from step 2 on. */
    void hold(String name, boolean isWaiting) {
        if (Yours.has("Member", "renewSession")) {
            member(name).write("isWaiting", isWaiting);
            if (!isWaiting) {
                member(name).call("renewSession");
            }
        }
    }

    void sendPlan(String leader) {
        tell("%s sends the plan.", leader);
        var part = new SyncGroupRequestAssignment().setMemberId(idOf(leader)).setAssignment(new byte[3]);
        var request = new SyncGroupRequestData().setMemberId(idOf(leader)).setGenerationId(generation())
            .setAssignments(List.of(part));
        var error = errorOf(() -> group.call("sync", request));
        expect("the response", "3 bytes", error == Errors.NONE ? member(leader).read("assignment", byte[].class).length + " bytes"
            : error, "sync takes the leader's plan only in the phase SYNCING.");
    }

    Errors heartbeat(String name) {
        return errorOf(() ->
            group.call("heartbeat", new HeartbeatRequestData().setMemberId(idOf(name)).setGenerationId(generation())));
    }

    private Map<String, Object> members() {
        return membersOf(group);
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> membersOf(Yours group) {
        return group.read("members", Map.class);
    }

    /** Returns the name of a consumer in a generated situation. They count from 0. */
    static String nameOf(int index) {
        return NAMES.get(index % NAMES.size()) + (index < NAMES.size() ? "" : " " + (1 + index / NAMES.size()));
    }

    /** Returns a member with any timeouts. Its id says nothing about its age, and its client id may be that of another. */
    static Yours anyMember(Dice dice, int index) {
        var clientId = dice.oneOf(List.of("monitor", "monitor", "billing"));
        var member = Yours.create("Member", clientId);
        member.write("id", clientId + "-" + dice.between(10, 99) + "-" + index);
        var request = new JoinGroupRequestData().setProtocolType("consumer")
            .setSessionTimeoutMs(1_000 * (dice.laterOneIn(2) ? dice.oneOf(6, 10, 120, 900) : SESSION_SECONDS))
            .setRebalanceTimeoutMs(1_000 * (dice.laterOneIn(2) ? dice.oneOf(5, 60, 600, Integer.MAX_VALUE / 1_000)
                : REBALANCE_SECONDS));
        request.protocols().add(new JoinGroupRequestProtocol().setName("range"));
        member.write("request", request);
        return member;
    }
}
