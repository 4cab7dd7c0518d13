package ownbroker.checks.rules;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("34")
@Tag("34-begin-generation")
@DisplayName("Lab 34, step 2: Group.beginGeneration")
class GenerationTest extends GroupScenario {
    @Test
    @Order(1)
    @DisplayName("each member learns the generation, its own id and the leader")
    void identity() {
        beginWith("range");
        for (var name : names()) {
            var response = responseOf(name);
            expect(name + "'s generationId", 5, response.generationId(), "This number tells the old plan from the new one.");
            expect(name + "'s memberId", name, nameWithId(response.memberId()), "A member needs its id for its later requests.");
            expect(name + "'s leader", "Anna", nameWithId(response.leader()),
                "The oldest member leads, and sync takes the plan only from it.");
        }
        expect("the group's generation", 5, generation(), "The group must remember which generation it has announced.");
    }

    @Test
    @Order(2)
    @DisplayName("all members get the same protocol, which each of them supports")
    void protocol() {
        beginWith("roundrobin");
        names().forEach(name -> expect(name + "'s protocolName", "roundrobin", responseOf(name).protocolName(),
            "A consumer fails if it's told to use an assignor that it doesn't have."));
        beginWith("roundrobin", "range");
        expect("Ben's protocolName", responseOf("Anna").protocolName(), responseOf("Ben").protocolName(),
            "Ben must read his part of the plan with the assignor that Anna has used to make it.");
    }

    @Test
    @Order(3)
    @DisplayName("the leader gets what it needs for the plan")
    void subscriptions() {
        beginWith("roundrobin");
        require(responseOf("Anna").members() != null, "the list in Anna's response is null", "She can't make a plan without it.");
        var listed = responseOf("Anna").members().stream()
            .map(each -> nameWithId(each.memberId()) + ": " + textOf(each.metadata())).sorted().toList();
        expect("the subscriptions in Anna's response", "[Anna: Anna/roundrobin, Ben: Ben/roundrobin]", listed,
            "The leader plans for every member, including itself, from the subscriptions for the chosen protocol.");
        expectNoSubscriptions("Ben", responseOf("Ben"));
    }

    @Test
    @Order(4)
    @DisplayName("nothing of the old plan survives")
    void oldPlan() {
        beginWith("range");
        names().forEach(name -> expectNoAssignment(name, member(name)));
    }

    @Test
    @Order(5)
    @DisplayName("each member gets what it needs, in generated situations")
    void generated() throws IOException {
        new GenerationSituations(this).beginGeneration();
    }

    void expectNoSubscriptions(String name, JoinGroupResponseData response) {
        require(response.members() != null, "the list in " + name + "'s response is null",
            "The protocol has no null for this list, so the library throws when it writes the response.");
        expect("the number of subscriptions in " + name + "'s response", 0, response.members().size(),
            "Only the leader uses this list, and in a large group it's long.");
    }

    void expectNoAssignment(String name, Yours member) {
        var assignment = member.read("assignment", byte[].class);
        var why = "If the next plan leaves this member out, sync sends it this field. ";
        require(assignment != null, name + "'s assignment is null", why + "The library can't write a null there.");
        expect(name + "'s assignment", "0 bytes", assignment.length + " bytes", why + "It must not get its old partitions.");
    }

    private void beginWith(String... bensProtocols) {
        newGroup("beginGeneration");
        group().write("generation", 4);
        add("Anna", "range", "roundrobin").write("assignment", new byte[8]);
        add("Ben", bensProtocols).write("assignment", new byte[8]);
        tell("Generation 4 is ending, in which Anna and Ben had assignments.");
        tell("Anna, the oldest member, offers [range, roundrobin]. Ben offers [%s].", String.join(", ", bensProtocols));
        group().call("beginGeneration");
    }

    private JoinGroupResponseData responseOf(String name) {
        var response = member(name).read("response", JoinGroupResponseData.class);
        require(response != null, name + "'s response is null", "join returns this field to the consumer.");
        return response;
    }

    static String textOf(byte[] subscription) {
        return subscription == null ? null : new String(subscription, StandardCharsets.UTF_8);
    }

    private String nameWithId(String id) {
        return names().stream().filter(name -> idOf(name).equals(id)).findFirst().orElse("\"" + id + "\"");
    }
}
