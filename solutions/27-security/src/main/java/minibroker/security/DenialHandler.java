package minibroker.security;

import java.util.EnumSet;
import java.util.Set;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * Logs which ACL a refused request lacks. Not each denial is a refusal, because handlers also ask in order to leave topics out of
 * a list. So this waits for the response, and logs the last denial if the client is told of one.
 */
public record DenialHandler(ApiHandler next) implements ApiHandler {
    private static final Set<Errors> REFUSALS = EnumSet.of(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED,
            Errors.CLUSTER_AUTHORIZATION_FAILED, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);

    @Override
    public void handle(ApiContext context, AbstractRequest request, Responder reply) {
        var caller = Caller.of(context);
        next.handle(context, request, new WatchedResponder(reply, (response, send) -> {
            caller.takeLastDenial()
                    .filter(denial -> response == null || response.errorCounts().keySet().stream().anyMatch(REFUSALS::contains))
                    .ifPresent(denial -> caller.logRefusal("%s is not allowed %s on %s %s (in a %s request)".formatted(
                            denial.user(), denial.operation(), denial.resourceType(), denial.name(), request.apiKey().name)));
            send.run();
        }));
    }
}
