package ownbroker;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceRequest;

/** Takes the lock, and passes each request to the code for its kind. That code returns a response, or throws an error. */
final class Broker {
    private final State state;
    private final Cluster cluster;
    private final MetadataRequests metadata;
    private final ReadRequests reads; // since::32
    private final GroupRequests groups; // since::34

    Broker(State state, Cluster cluster) {
        this.state = state;
        this.cluster = cluster;
        this.metadata = new MetadataRequests(state.topics(), cluster);
        this.reads = new ReadRequests(state); // since::32
        this.groups = new GroupRequests(state, cluster); // since::34
        state.everyTick(groups::expireMembers); // since::35
    }

    // tag::answer[]
    /** Returns the bytes of the response, or null if the client wants none. */
    byte[] answer(byte[] bytes) {
        var request = Request.parse(bytes);
        ApiMessage response;
        try {
            synchronized (state) {
                response = handle(request);
            }
        } catch (ApiException e) {
            response = refusal(request, e);
        }
        // tag::acks[]
        // since::32
        if (request.body() instanceof ProduceRequest produce && produce.acks() == 0) {
            return null;
        }
        // end::32
        // end::acks[]
        return request.respond(response);
    }
    // end::answer[]

    private ApiMessage handle(Request request) {
        if (!Versions.serves(request)) {
            throw Errors.UNSUPPORTED_VERSION.exception();
        }
        // since::37
        if (needsLeader(request.api()) && !cluster.isLeader()) {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        // end::37
        return switch (request.api()) {
            case API_VERSIONS -> Versions.answer(request);
            case METADATA -> metadata.describe(request);
            case CREATE_TOPICS -> cluster.commit(request);
            // since::32
            case INIT_PRODUCER_ID -> Topics.newProducerId();
            case PRODUCE -> cluster.commit(request);
            case LIST_OFFSETS -> reads.listOffsets(request);
            case FETCH -> reads.fetch(request);
            // end::32
            // since::34
            case FIND_COORDINATOR -> metadata.findCoordinator(request);
            case JOIN_GROUP -> groups.join(request);
            case SYNC_GROUP -> groups.sync(request);
            case HEARTBEAT -> groups.heartbeat(request);
            case LEAVE_GROUP -> groups.leave(request);
            case OFFSET_COMMIT -> groups.commit(request);
            case OFFSET_FETCH -> state.offsets().fetch(request);
            // end::34
            case DESCRIBE_QUORUM -> metadata.describeQuorum(); // since::36
            default -> throw new IllegalStateException("broken invariant: " + request.api() + " is offered, but has no code");
        };
    }

    // since::37
    private static boolean needsLeader(ApiKeys api) {
        return switch (api) {
            case API_VERSIONS, METADATA, FIND_COORDINATOR, INIT_PRODUCER_ID, DESCRIBE_QUORUM -> false;
            default -> true;
        };
    }

    // tag::not-leader[]
    /** Each family of requests has its own error for "ask another node", and a client understands only that one. */
    private static Errors askAnotherNode(ApiKeys api) {
        return switch (api) {
            case PRODUCE, FETCH, LIST_OFFSETS -> Errors.NOT_LEADER_OR_FOLLOWER;
            case CREATE_TOPICS -> Errors.NOT_CONTROLLER;
            default -> Errors.NOT_COORDINATOR;
        };
    }
    // end::not-leader[]

    // end::37
    /** Returns a response that has this error wherever its kind has a place for one. It is null for a Produce with acks=0. */
    private static ApiMessage refusal(Request request, ApiException error) {
        // before::37 var response = request.body().getErrorResponse(error);
        // since::37
        var isNotLeader = Errors.forException(error) == Errors.NOT_LEADER_OR_FOLLOWER;
        var response = request.body().getErrorResponse(isNotLeader ? askAnotherNode(request.api()).exception() : error);
        // tag::fetch-error[]
        if (response != null && response.data() instanceof FetchResponseData fetch) {
            fetch.setErrorCode(Errors.NONE.code());         // with an error here, a consumer ignores those of the partitions
        }
        // end::fetch-error[]
        // end::37
        return response == null ? null : response.data();
    }
}
