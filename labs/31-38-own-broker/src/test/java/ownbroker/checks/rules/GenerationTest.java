package ownbroker.checks.rules;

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
            expect(name + "'s memberId", name, nameOf(response.memberId()), "A member needs its id for its later requests.");
            expect(name + "'s leader", "Anna", nameOf(response.leader()),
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
        var listed = responseOf("Anna").members().stream()
            .map(each -> nameOf(each.memberId()) + ": " + new String(each.metadata(), StandardCharsets.UTF_8)).sorted().toList();
        expect("the subscriptions in Anna's response", "[Anna: Anna/roundrobin, Ben: Ben/roundrobin]", listed,
            "The leader plans for every member, including itself, from the subscriptions for the chosen protocol.");
        expect("the number of subscriptions in Ben's response", 0, responseOf("Ben").members().size(),
            "Only the leader uses this list, and in a large group it's long.");
    }

    @Test
    @Order(4)
    @DisplayName("nothing of the old plan survives")
    void oldPlan() {
        beginWith("range");
        for (var name : names()) {
            var assignment = member(name).read("assignment", byte[].class);
            expect(name + "'s assignment", "0 bytes", assignment == null ? null : assignment.length + " bytes",
                "If the next plan leaves this member out, sync sends it this field. It must not get its old partitions.");
        }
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

    private String nameOf(String id) {
        return names().stream().filter(name -> idOf(name).equals(id)).findFirst().orElse("\"" + id + "\"");
    }
}
