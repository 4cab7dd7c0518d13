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

    /** These depend only on a batch and on settings, with which any broker may be behind, whether it leads or not. */
    private static final Set<Errors> ABOUT_THE_BATCH = EnumSet.of(Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE,
            Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP, Errors.INVALID_TOPIC_EXCEPTION, Errors.UNSUPPORTED_COMPRESSION_TYPE,
            Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT);

    private Verdicts() {}

    /** Missing permissions don't count, because any broker may be behind with those, too. */
    public static boolean isVerdict(Errors error) {
        return !HARMLESS.contains(error) && !ABOUT_THE_BATCH.contains(error)
                && !(error.exception() instanceof RetriableException) && !(error.exception() instanceof AuthorizationException);
    }
}
