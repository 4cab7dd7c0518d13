package minibroker.security;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.ErrorCounts;
import minibroker.wire.Responder;
import minibroker.wire.WatchedResponder;
import org.apache.kafka.common.errors.AuthorizationException;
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
        try {
            next.handle(context, request, new WatchedResponder(reply, (response, send) -> {
                log(caller, request, () -> response == null
                        || ErrorCounts.of(response).keySet().stream().anyMatch(REFUSALS::contains));
                send.run();
            }));
        } catch (AuthorizationException e) {                    // the connection turns it into a response
            log(caller, request, () -> true);
            throw e;
        }
    }

    private static void log(Caller caller, AbstractRequest request, BooleanSupplier isRefused) {
        caller.takeLastDenial().filter(denial -> isRefused.getAsBoolean())
                .ifPresent(denial -> caller.logRefusal("%s is not allowed %s on %s %s (in a %s request)".formatted(
                        denial.user(), denial.operation(), denial.resourceType(), denial.name(), request.apiKey().name)));
    }
}
