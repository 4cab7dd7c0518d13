package minibroker.topics;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minibroker.log.TopicSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.Endpoint;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord;
import minibroker.outside.ToyJournal;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.wire.Access;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.RequestGuard;
import minibroker.wire.Responder;
import minibroker.wire.testkit.CapturedResponse;
import minibroker.wire.testkit.TestApiContext;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * What answers questions about metadata, without a socket or a disk: handlers are called as plain Java, in virtual time.
 * Requests and answers do go through their bytes, so that what cannot be said in a version is found here.
 */
final class MetadataDesk {
    static final String CLUSTER_ID = "test-cluster";
    static final int SELF = 1;

    final Simulation world = new Simulation(1);
    final ToyJournal journal = new ToyJournal();
    final ClusterMetadata metadata = new ClusterMetadata(SELF, journal);
    final Configuration configuration;
    final TopicCreation creation;
    final EventLoop loop;
    private final SimNode node;
    Access access = Access.ALLOW_ALL;

    /** One broker with Kafka's defaults. */
    MetadataDesk() {
        this(Map.of());
    }

    MetadataDesk(Map<String, String> properties) {
        this(properties, false);
    }

    MetadataDesk(Map<String, String> properties, boolean ignoresCase) {
        this(properties, ignoresCase, new PartitionLimit(Long.MAX_VALUE, () -> Long.MAX_VALUE));
    }

    MetadataDesk(Map<String, String> properties, boolean ignoresCase, PartitionLimit limit) {
        configuration = new Configuration(SELF, TopicSettings.ALL, TopicDefaults.ALL, List.of(), List.of(), List.of(),
                properties);
        creation = new TopicCreation(configuration, new SplittableRandom(1), MetadataDesk::inTurn, ignoresCase, limit);
        node = world.addNode("broker");
        node.boot(SimNode::name);
        loop = node.loop();
        metadata.start();
        addBroker(SELF);
    }

    /** The first replica of partition p is broker p, counted around; its next neighbours are the others. */
    private static List<List<Integer>> inTurn(List<Integer> brokers, int partitions, int replicationFactor) {
        return IntStream.range(0, partitions).mapToObj(partition -> IntStream.range(0, replicationFactor)
                .mapToObj(replica -> brokers.get((partition + replica) % brokers.size())).toList()).toList();
    }

    Environment env() {
        return node.env();
    }

    MetadataDesk addBroker(int id) {
        return commit(new RegisterBrokerRecord(id, 0, Map.of("PLAINTEXT", new Endpoint("host" + id, 9092)), null));
    }

    MetadataDesk commit(MetadataRecord... records) {
        journal.propose(0, List.of(records), error -> {});
        journal.commit();
        return this;
    }

    MetadataImage image() {
        return metadata.image();
    }

    /** Asks in the newest version, commits whatever is proposed, and returns the answer. */
    <R extends AbstractResponse> R ask(ApiHandler handler, AbstractRequest.Builder<?> request) {
        return ask(handler, request, request.apiKey().latestVersion(false));
    }

    <R extends AbstractResponse> R ask(ApiHandler handler, AbstractRequest.Builder<?> request, int version) {
        return ask(handler, request.build((short) version));
    }

    <R extends AbstractResponse> R ask(ApiHandler handler, AbstractRequest request) {
        var reply = send(handler, request);
        journal.commit();
        return reply.response();
    }

    /** Asks and commits nothing: the answer may be late. */
    Reply send(ApiHandler handler, AbstractRequest request) {
        var kept = new CapturedResponse();
        var received = AbstractRequest.parseRequest(request.apiKey(), request.version(), request.serialize()).request;
        handler.handle(contextOf(request), received, new Guarded(received, kept));
        return new Reply(request, kept);
    }

    ApiContext contextOf(AbstractRequest request) {
        return TestApiContext.of(request.apiKey(), request.version(), "PLAINTEXT", access);
    }

    /** Answers a step that throws with an error, as a connection does. */
    private record Guarded(AbstractRequest request, CapturedResponse kept) implements Responder {
        @Override
        public void guard(Runnable step) {
            RequestGuard.attempt(step, failure -> kept.reply(request.getErrorResponse(0, failure)));
        }

        @Override
        public void reply(AbstractResponse response) {
            kept.reply(response);
        }

        @Override
        public void reply(AbstractResponse response, Runnable whenSent) {
            kept.reply(response, whenSent);
        }

        @Override
        public void noReply() {
            kept.noReply();
        }

        @Override
        public void close(String why) {
            kept.close(why);
        }
    }

    /** The answer that {@code kept} keeps, as the client reads it: through bytes. */
    record Reply(AbstractRequest request, CapturedResponse kept) {
        boolean isThere() {
            return kept.isThere();
        }

        @SuppressWarnings("unchecked")
        <R extends AbstractResponse> R response() {
            var bytes = MessageUtil.toByteBufferAccessor(kept.response().data(), request.version());
            return (R) AbstractResponse.parseResponse(request.apiKey(), bytes, request.version());
        }
    }
}
