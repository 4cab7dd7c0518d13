package ownbroker.checks.lab34;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.Exchange;
import brokerfromscratch.testkit.outside.OnBrokers;
import brokerfromscratch.testkit.outside.StockClients;
import java.util.List;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Topic;

/** Only {@code ./lab check 34 --challenge} runs these checks. */
@OnBrokers(1)
@DisplayName("Lab 34, the challenge: A broker that deletes a group")
class DeleteGroupChallenge {
    private static final String OFFER = "Until you offer this request, a client refuses to send it.";

    @Test
    @DisplayName("forgets all its offsets, and no other group's")
    void deleted(Brokers brokers, Caller caller) {
        caller.expectOffered(OFFER, ApiKeys.DELETE_GROUPS);
        var readings = Topic.create(brokers, caller, "readings", 2);
        var alarms = Topic.create(brokers, caller, "alarms", 1);
        readings.commit("monitors", 0, 7);
        readings.commit("monitors", 1, 8);
        alarms.commit("monitors", 0, 9);
        readings.commit("monitors-2", 0, 5);

        expectResults(caller, caller.ask(deletion("monitors")), List.of("monitors NONE"),
            "The client looks for each group's name among the results.");

        caller.expect("the offsets of monitors in readings-0, readings-1 and alarms-0",
            List.of(readings.committed("monitors", 0), readings.committed("monitors", 1), alarms.committed("monitors", 0)),
            List.of(-1L, -1L, -1L), "A new group with this name would begin at the old one's offsets, and skip records.");
        caller.expect("the offset of monitors-2", readings.committed("monitors-2", 0), 5L,
            "That's another group, whose consumers would lose their place.");
    }

    @Test
    @DisplayName("answers for each group of a request, in each version that it offers")
    void several(Brokers brokers, Caller caller) {
        caller.expectOffered(OFFER, ApiKeys.DELETE_GROUPS);
        var readings = Topic.create(brokers, caller, "readings", 1);
        for (int version : caller.offeredVersions(ApiKeys.DELETE_GROUPS)) {
            readings.commit("billing", 0, 3);
            readings.commit("monitors", 0, 0);

            expectResults(caller, caller.ask(deletion("billing", "misspelt", "monitors"), version),
                List.of("billing NONE", "misspelt GROUP_ID_NOT_FOUND", "monitors NONE"),
                "An operator who mistypes one name must hear of it, and the other groups are deleted anyway.");
            expectResults(caller, caller.ask(deletion("monitors"), version), List.of("monitors GROUP_ID_NOT_FOUND"),
                "The request before this one has deleted the group.");
        }
    }

    @Test
    @DisplayName("doesn't bring it back after a kill, and keeps what was committed since")
    void killed(Brokers brokers, Caller caller) {
        caller.expectOffered(OFFER, ApiKeys.DELETE_GROUPS);
        var readings = Topic.create(brokers, caller, "readings", 2);
        readings.commit("monitors", 0, 7);
        readings.commit("billing", 0, 3);
        caller.succeed(deletion("billing"), DeleteGroupsResponseData.class);
        readings.commit("billing", 1, 4);
        caller.succeed(deletion("monitors"), DeleteGroupsResponseData.class);

        brokers.restartAll();

        caller.expect("the offsets of monitors and billing in readings-0, after the start",
            List.of(readings.committed("monitors", 0), readings.committed("billing", 0)), List.of(-1L, -1L),
            "The start has found the old commits on the disk, but not the deletions that followed them.");
        caller.expect("the offset of billing in readings-1", readings.committed("billing", 1), 4L,
            "This commit came after the deletion, so it belongs to a new group with the same name.");
    }

    @Test
    @DisplayName("does that for an unmodified Admin")
    void admin(Brokers brokers, Caller caller) {
        caller.expectOffered(OFFER, ApiKeys.DELETE_GROUPS);
        var readings = Topic.create(brokers, caller, "readings", 1);
        readings.commit("monitors", 0, 7);
        var clients = new StockClients(brokers);
        var admin = clients.admin();

        clients.call("deleteConsumerGroups", () -> admin.deleteConsumerGroups(List.of("monitors")).all().get());

        caller.expect("the offset of monitors", readings.committed("monitors", 0), -1L, "Admin was told that the group is gone.");
    }

    private static DeleteGroupsRequestData deletion(String... groups) {
        return new DeleteGroupsRequestData().setGroupsNames(List.of(groups));
    }

    private static void expectResults(Caller caller, Exchange answer, List<String> expected, String why) {
        caller.expect("the result for each group", answer.response(DeleteGroupsResponseData.class).results().stream()
            .map(each -> each.groupId() + " " + Errors.forCode(each.errorCode())).sorted().toList(), expected, why);
    }
}
