package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.story.RequestWords;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** A request to one node, and what has become of it so far. Any thread may read it. */
public final class Exchange {
    final int node;
    final RequestHeader header;
    final ApiMessage request;
    volatile AbstractResponse response;             // null until it has arrived
    volatile String instead = "no response";        // what has happened if there is no response
    volatile boolean isClosed;

    Exchange(int node, RequestHeader header, ApiMessage request) {
        this.node = node;
        this.header = header;
        this.request = request;
    }

    public boolean isAnswered() {
        return response != null;
    }

    /** Returns the fields of the response, which must have arrived. */
    public <T extends ApiMessage> T response(Class<T> type) {
        return type.cast(response.data());
    }

    /** Returns the errors in all parts of the response. */
    public Set<Errors> errors() {
        return response.errorCounts().keySet().stream().filter(error -> error != Errors.NONE).collect(Collectors.toSet());
    }

    /** Returns one of the errors, or NONE. */
    public Errors error() {
        return errors().stream().sorted().findFirst().orElse(Errors.NONE);
    }

    ApiKeys api() {
        return header.apiKey();
    }

    String requestInWords() {
        return RequestWords.ofRequest(header, request);
    }

    public String responseInWords() {
        try {
            return response == null ? "(" + instead + ")" : RequestWords.ofResponse(response);
        } catch (RuntimeException e) {
            return "(a response with records that cannot be read)";
        }
    }
}
