package ownbroker;

import java.util.Set;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;

/** Passes each request to the code for its kind, which returns a response or throws an error. */
final class Broker {
    private final State state;
    private final Cluster cluster;
    private final MetadataRequests metadata;
    private final ReadRequests reads;
    private final GroupRequests groups;

    Broker(State state, Cluster cluster) {
        this.state = state;
        this.cluster = cluster;
        this.metadata = new MetadataRequests(state.topics(), cluster);
        this.reads = new ReadRequests(state.topics(), state);
        this.groups = new GroupRequests(state, cluster);
        state.everyTick(groups::tick);
    }

    byte[] answer(byte[] bytes) {
        var request = Request.parse(bytes);
        ApiMessage response;
        try {
            synchronized (state) {
                response = handle(request);
            }
        } catch (NotLeaderOrFollowerException e) {
            response = Redirect.responseTo(request);
        } catch (ApiException e) {
            response = request.refusal(e);
        }
        if (request.body() instanceof ProduceRequest produce && produce.acks() == 0) {
            // This producer reads no response, so only a closed connection tells it of an error.
            var isStored = response instanceof ProduceResponseData data
                && new ProduceResponse(data).errorCounts().keySet().equals(Set.of(Errors.NONE));
            if (!isStored) {
                throw new ApiException("Disconnecting a producer with acks=0 after an error.");
            }
            return null;
        }
        return request.respond(response);
    }

    private ApiMessage handle(Request request) {
        if (!Versions.serves(request)) {
            throw Errors.UNSUPPORTED_VERSION.exception();
        }
        if (Redirect.needsLeader(request) && !cluster.isLeader()) {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        return switch (request.api()) {
            case API_VERSIONS -> Versions.answer(request);
            case METADATA -> metadata.describe(request);
            case DESCRIBE_CONFIGS -> metadata.describeConfigs(request);
            case CREATE_TOPICS, DELETE_TOPICS, PRODUCE ->
                cluster.commit(state.topics().admit(request));
            case INIT_PRODUCER_ID -> Topics.newProducerId();
            case LIST_OFFSETS -> reads.listOffsets(request);
            case FETCH -> reads.fetch(request);
            case FIND_COORDINATOR -> metadata.findCoordinator(request);
            case OFFSET_COMMIT -> groups.commit(request);
            case OFFSET_FETCH -> state.offsets().fetch(request);
            case JOIN_GROUP -> groups.join(request);
            case SYNC_GROUP -> groups.sync(request);
            case HEARTBEAT -> groups.heartbeat(request);
            case LEAVE_GROUP -> groups.leave(request);
            case LIST_GROUPS -> groups.list();
            case DESCRIBE_GROUPS -> groups.describe(request);
            case DESCRIBE_QUORUM -> metadata.describeQuorum();
            default -> throw new IllegalStateException(request.api() + " has no code yet");
        };
    }
}
