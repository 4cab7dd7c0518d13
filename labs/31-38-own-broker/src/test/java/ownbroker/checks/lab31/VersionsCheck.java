package ownbroker.checks.lab31;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Offered;
import ownbroker.checks.Requests;

@Step(1)
@OnBrokers(1)
@DisplayName("A broker that a client greets")
class VersionsCheck {
    @Test
    @DisplayName("says which versions of Metadata and CreateTopics it speaks")
    void offers(Caller caller) {
        Offered.by(caller)
            .requires("A client sends only requests that are in this list.", ApiKeys.API_VERSIONS, ApiKeys.METADATA)
            .requires(ApiKeys.CREATE_TOPICS, 4, "Below version 4, a client cannot leave the replication factor to the broker. "
                + "Kafka Streams needs that.")
            .requires(ApiKeys.METADATA, 4,
                "Offer a range, from oldestVersion() on. Other clients, such as kcat, use older versions.");

        caller.expectError("the error in the response to ApiVersions in version 0", caller.ask(Requests.apiVersions(), 0),
            Errors.NONE, "A response has the version of its request.");
    }

    @Test
    @DisplayName("finds each request, however the network cuts the bytes, and serves several clients")
    void frames(Brokers brokers, Caller caller) {
        var idle = caller.sendTogether(1, Requests.apiVersions()).get(0);
        brokers.await("the answer to the first client", "a response", idle::isAnswered, idle::responseInWords,
            "Was the response written and flushed?");

        brokers.note("the first client keeps its connection open, and a second one sends three requests in one packet");
        var three = caller.sendTogether(1, Requests.apiVersions(), Requests.apiVersions(), Requests.apiVersions());
        caller.answerTo(three.get(0),
            "The first client is still connected, and says nothing. That must not block the second one.");
        caller.answerTo(three.get(2), "A connection has many requests. Read exactly the bytes of one, answer it, and go on.");

        brokers.note("a third client sends its request in pieces of three bytes");
        caller.answerTo(caller.sendInPieces(1, Requests.apiVersions(), 3),
            "One read returns the bytes that have arrived so far, which can be fewer than you have asked for. See readFully.");
    }
}
