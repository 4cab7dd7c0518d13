package minibroker.wire;

import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/** A verdict is an error that depends on a leader's state, and that a client acts on: it starts over or gives up. */
public final class Verdicts {

    /** No newer leader would answer differently, or, for a member id, the client simply joins with it. */
    private static final Set<Errors> HARMLESS = EnumSet.of(Errors.NONE, Errors.MEMBER_ID_REQUIRED, Errors.UNKNOWN_SERVER_ERROR,
            Errors.INVALID_REQUEST, Errors.INVALID_REQUIRED_ACKS, Errors.UNSUPPORTED_VERSION);

    private Verdicts() {}

    /** Missing permissions don't count, because any broker may be behind with those, whether it leads or not. */
    public static boolean isVerdict(Errors error) {
        return !HARMLESS.contains(error) && !(error.exception() instanceof RetriableException)
                && !(error.exception() instanceof AuthorizationException);
    }
}
