package ownbroker.checks.rules;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Takes a group through several generations, while members come, go and change their protocols. */
final class GenerationSituations extends Situations {
    private static final List<String> PROTOCOLS = List.of("range", "roundrobin", "sticky", "cooperative-sticky");
    private static final int MEMBERS_TOLD = 8;

    /** By name, the oldest first. */
    private final Map<String, Yours> members = new LinkedHashMap<>();
    private final GenerationTest examples;
    private Yours group;
    private int generation;
    private int created;

    GenerationSituations(GenerationTest test) {
        super(test);
        examples = test;
        Yours.need("Group", "beginGeneration");
    }

    void beginGeneration() throws IOException {
        generate(200, () -> {
            members.clear();
            created = 0;
            generation = 0;
            group = Yours.has("Group", "state") ? Yours.create("Group", Yours.create("State")) : Yours.create("Group");
            for (int left = dice.size(1, 4); left > 0; left--) {
                changeMembers();
                group.call("beginGeneration");
                expect("the group's generation", ++generation, group.read("generation", Integer.class),
                    "This number tells the old plan from the new one.");
                expect("the members' ids", members.values().stream().map(GenerationSituations::idOf).toList(),
                    List.copyOf(GroupScenario.membersOf(group).keySet()), "A new generation keeps the members and their order.");
                members.keySet().forEach(this::expectResponse);
                expectSubscriptions();
                members.values().stream().filter(each -> !dice.oneIn(4)).forEach(each -> each.write("assignment", new byte[8]));
            }
        });
    }

    private void changeMembers() {
        members.values().removeIf(each -> dice.oneIn(4) && GroupScenario.membersOf(group).remove(idOf(each)) != null);
        var shared = dice.oneOf(PROTOCOLS);
        for (int left = dice.laterOneIn(60) ? 70 : dice.size(members.isEmpty() ? 1 : 0, 4); left > 0; left--) {
            var member = GroupScenario.anyMember(dice, created);
            members.put(GroupScenario.nameOf(created++), member);
            GroupScenario.membersOf(group).put(idOf(member), member.object());
        }
        tell("Generation %d is ending. The group has %d members, the oldest first:", generation, members.size());
        var told = 0;
        for (var name : members.keySet()) {
            var offered = dice.shuffled(PROTOCOLS).stream().filter(each -> each.equals(shared) || !dice.oneIn(3)).toList();
            offer(name, offered);
            if (told++ < MEMBERS_TOLD) {
                tell("%s has the id %s, and offers %s.", name, idOf(members.get(name)), offered);
            }
        }
    }

    private void offer(String name, List<String> protocols) {
        var member = members.get(name);
        var request = member.read("request", JoinGroupRequestData.class).duplicate();
        request.protocols().clear();
        // Consumers that read the same topics send the same bytes.
        var topics = dice.oneIn(2) ? "readings" : "topic " + dice.between(1, 99);
        protocols.forEach(protocol -> request.protocols().add(new JoinGroupRequestProtocol().setName(new String(protocol))
            .setMetadata((topics + "/" + protocol).getBytes(StandardCharsets.UTF_8))));
        member.write("request", request.setMemberId(responseOf(name) == null ? "" : idOf(member)));
        if (Yours.has("Member", "hasRejoined")) {
            member.write("hasRejoined", true);
        }
    }

    private void expectResponse(String name) {
        var member = members.get(name);
        var response = responseOf(name);
        var leader = members.keySet().iterator().next();
        if (response == null) {
            fail(name + "'s response is null", "join returns this field to the consumer.");
        }
        expect(name + "'s errorCode", Errors.NONE, Errors.forCode(response.errorCode()), "This member has joined successfully.");
        expect(name + "'s generationId", generation, response.generationId(), "A member names it in its later requests.");
        expect(name + "'s memberId", idOf(member), response.memberId(), "A member needs its id for its later requests.");
        expect(name + "'s leader", idOf(members.get(leader)), response.leader(),
            "The oldest member leads, and sync takes the plan only from it.");
        if (response.protocolName() == null || protocolOf(member, response.protocolName()) == null) {
            fail(name + "'s protocolName is " + response.protocolName(), "A consumer fails with an assignor that it lacks.");
        }
        expect(name + "'s protocolName", responseOf(leader).protocolName(), response.protocolName(),
            "Each member must read the plan with the assignor that has made it.");
        examples.expectNoAssignment(name, member);
        if (!name.equals(leader)) {
            examples.expectNoSubscriptions(name, response);
        }
    }

    private void expectSubscriptions() {
        var response = responseOf(members.keySet().iterator().next());
        var expected = new ArrayList<String>();
        members.values().forEach(each -> expected.add(inWords(idOf(each), protocolOf(each, response.protocolName()).metadata())));
        expect("the subscriptions in the leader's response", expected.stream().sorted().toList(),
            response.members() == null ? null
                : response.members().stream().map(each -> inWords(each.memberId(), each.metadata())).sorted().toList(),
            "The leader plans for every member, including itself, from the subscriptions for the chosen protocol.");
    }

    private static String inWords(String id, byte[] subscription) {
        return id + ": " + GenerationTest.textOf(subscription);
    }

    private static JoinGroupRequestProtocol protocolOf(Yours member, String name) {
        return member.read("request", JoinGroupRequestData.class).protocols().find(name);
    }

    private JoinGroupResponseData responseOf(String name) {
        return members.get(name).read("response", JoinGroupResponseData.class);
    }

    private static String idOf(Yours member) {
        return member.read("id", String.class);
    }
}
