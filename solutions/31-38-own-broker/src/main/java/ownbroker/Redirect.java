package ownbroker;

import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Sends clients from a follower to the leader. */
final class Redirect {
    static boolean needsLeader(Request request) {
        return switch (request.api()) {
            case API_VERSIONS, METADATA, FIND_COORDINATOR, INIT_PRODUCER_ID -> false;
            case DESCRIBE_CONFIGS, DESCRIBE_QUORUM, LIST_GROUPS -> false;
            case LIST_OFFSETS -> request.data(ListOffsetsRequestData.class).replicaId()
                != ListOffsetsRequest.DEBUGGING_REPLICA_ID;
            default -> true;
        };
    }

    /** Returns the error that means "ask another node" for this kind of request. */
    static ApiMessage responseTo(Request request) {
        var error = switch (request.api()) {
            case PRODUCE, FETCH, LIST_OFFSETS -> Errors.NOT_LEADER_OR_FOLLOWER;
            case CREATE_TOPICS, DELETE_TOPICS -> Errors.NOT_CONTROLLER;
            default -> Errors.NOT_COORDINATOR;
        };
        var response = request.refusal(error.exception());
        // If the whole Fetch has an error, a consumer ignores the errors of its partitions.
        if (response instanceof FetchResponseData fetch) {
            fetch.setErrorCode(Errors.NONE.code());
        }
        return response;
    }
}
