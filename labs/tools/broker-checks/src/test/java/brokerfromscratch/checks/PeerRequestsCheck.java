package brokerfromscratch.checks;

import static brokerfromscratch.checks.House.use;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import minibroker.topics.DescribeTopicPartitionsHandler;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Such a request works until kafka-clients gets a newer version of it, so no test of a running cluster would find it. */
@DisplayName("A request to another broker")
@Tag("long")
class PeerRequestsCheck {
    @Test
    @DisplayName("never gets its version from kafka-clients")
    void hasFixedVersion() {
        noClasses().that().doNotBelongToAnyOf(RequestTable.class, DescribeTopicPartitionsHandler.class)     // they only respond
                .should().accessTargetWhere(use(ApiKeys.class, "latestVersion"))
                .orShould().callMethodWhere(describe("a request is built without a version", call ->
                        call.getTargetOwner().isAssignableTo(AbstractRequest.Builder.class) && call.getName().equals("build")
                                && call.getTarget().getRawParameterTypes().isEmpty()))
                .because("the last release must accept the version; use PeerVersions")
                .check(House.behindTheDoors());
    }
}
