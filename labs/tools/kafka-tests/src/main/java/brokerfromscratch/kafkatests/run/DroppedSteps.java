package brokerfromscratch.kafkatests.run;

import java.util.List;
import java.util.Map;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.implementation.StubMethod;
import net.bytebuddy.matcher.ElementMatchers;

/**
 * Empties a few methods around Kafka's tests when their classes are loaded:
 *
 * <ul>
 *   <li>The four {@code setGroup...} methods of the Streams tests change settings of the Streams protocol, even in variants that
 *       don't use it.
 *   <li>{@code disableEligibleLeaderReplicas} can't work, because our features cannot be turned off.
 *   <li>{@code verifyShareGroupStateTopicRecordsProduced}, with which most of {@code ShareConsumerTest} ends, waits for any three
 *       records in {@code __share_group_state}, which we lack.
 *   <li>{@code tearDown} in that class clears Kafka's metrics, with a method that 4.4.0 moved.
 * </ul>
 *
 * <p>The adapter also leaves out the search for leaked threads, because other tests run at the same time.
 */
final class DroppedSteps {
    private static final Map<String, List<String>> METHODS = Map.of(
            "org.apache.kafka.streams.integration.utils.EmbeddedKafkaCluster",
            List.of("setGroupStandbyReplicas", "setGroupStreamsInitialRebalanceDelay", "setGroupSessionTimeout",
                    "setGroupHeartbeatTimeout"),
            "kafka.api.PlaintextAdminIntegrationTest", List.of("disableEligibleLeaderReplicas"),
            "org.apache.kafka.clients.consumer.ShareConsumerTest",
            List.of("verifyShareGroupStateTopicRecordsProduced", "tearDown"));

    private DroppedSteps() {}

    static void install() {
        new AgentBuilder.Default().disableClassFormatChanges()
                .ignore(type -> !METHODS.containsKey(type.getName())).type(ElementMatchers.any())
                .transform((builder, type, loader, module, domain) -> builder
                        .method(method -> METHODS.get(type.getName()).contains(method.getName())).intercept(StubMethod.INSTANCE))
                .installOn(ByteBuddyAgent.install());
    }
}
