package minibroker.wire;

import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterConfigsResponse;

/** Counts the error codes in a response. */
public final class ErrorCounts {
    private ErrorCounts() {}

    /** Like {@link AbstractResponse#errorCounts}, which throws if a response to AlterConfigs has the same resource twice. */
    public static Map<Errors, Integer> of(AbstractResponse response) {
        if (!(response instanceof AlterConfigsResponse altered)) {
            return response.errorCounts();
        }
        var counts = new EnumMap<Errors, Integer>(Errors.class);
        altered.data().responses().forEach(resource -> counts.merge(Errors.forCode(resource.errorCode()), 1, Integer::sum));
        return counts;
    }
}
