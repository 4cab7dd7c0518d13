package minibroker;

import java.io.IOException;
import minibroker.controller.Controller;
import minibroker.controller.IdConflictException;
import minibroker.metrics.QuorumMetrics;
import minibroker.produce.Partitions;
import minibroker.quorum.Presence;
import minibroker.quorum.QuorumConfig;
import minibroker.quorum.QuorumJournal;
import minibroker.quorum.QuorumSettings;
import minibroker.security.ClusterOnlyHandler;
import minibroker.wire.ApiHandler;
import minibroker.wire.ApiVersionsHandler;
import minibroker.wire.ApiVersionsHandler.FinalizedFeatures;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.feature.Features;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Several brokers that replicate the metadata log among themselves. The leader of that log is the controller. */
final class CoordinationByRaft implements Coordination {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinationByRaft.class);

    private final BrokerContext context;
    private final QuorumConfig quorum;
    private final Listeners listeners;
    private final QuorumJournal journal;
    private final Membership membership;

    CoordinationByRaft(BrokerContext context, Listeners listeners, QuorumConfig quorum) throws IOException {
        this.context = context;
        this.quorum = quorum;
        this.listeners = listeners;
        this.journal = QuorumJournal.open(context.logs(), MetadataRecords.codec(), quorum, context.towardsQuorum(),
                context.loop());
        this.membership = new Membership(context, listeners, journal);
        QuorumMetrics.addTo(context.metrics(), journal, context.env().clock());
    }

    @Override
    public Membership membership() {
        return membership;
    }

    /** Two processes with one id could vote twice, so this first looks for another one at the address of this voter. */
    @Override
    public void connect(Runnable then) {
        new Steps(context.loop()).await(this::requireFreeAddress).run(this::joinQuorum).run(then::run).begin();
    }

    private void requireFreeAddress(Runnable then) {
        var voter = quorum.voters().get(quorum.nodeId());
        var own = context.config().controllerListener();
        if (own.host().equals(voter.getHostString()) && own.port() == voter.getPort()) {
            then.run();                                         // the listener cannot be opened if another process has it
            return;
        }
        membership.probe(context.towardsQuorum()).ask(voter, null, answers -> {
            if (answers) {
                throw IdConflictException.inUse(quorum.nodeId(), "another process answers at %s:%d, the address of this id in %s"
                        .formatted(voter.getHostString(), voter.getPort(), QuorumSettings.VOTERS.name()));
            }
            then.run();
        });
    }

    private void joinQuorum() throws IOException {
        var table = new RequestTable();
        table.put(ApiKeys.API_VERSIONS,
                new ApiVersionsHandler(table, Features.emptySupportedFeatures(), () -> FinalizedFeatures.NONE));
        listeners.openForQuorum(journal.addTo(table));
        if (context.logs().directoryId().toString().equals(context.config().replacementDirectoryId())) {
            journal.confirmNewDisk();
        }
        journal.start();
        LOG.info("node {} starts when a majority of {} runs{}", quorum.nodeId(), quorum.voters().keySet(),
                quorum.isFirstElectionUnanimous() ? ", or all of them if the cluster is new" : "");
    }

    @Override
    public void addRequests(RequestTable table) {
        table.put(ApiKeys.DESCRIBE_QUORUM, new ClusterOnlyHandler(AclOperation.DESCRIBE, journal.describeQuorum()));
        table.advertised().stream().map(line -> ApiKeys.forId(line.apiKey())).filter(api -> api != ApiKeys.API_VERSIONS)
                .forEach(api -> table.wrap(api, this::unlessLeftBehind));
    }

    /**
     * A broker that cannot store the metadata never learns that others lead now, so its clients would wait for their timeouts.
     * A closed connection makes them ask another broker. Followers may still fetch, which commits what is already written.
     */
    private ApiHandler unlessLeftBehind(ApiHandler handler) {
        return (client, request, reply) -> {
            if (journal.isLeftBehind() && !(request instanceof FetchRequest fetch && fetch.isFromFollower())) {
                reply.close("this broker cannot store the metadata");
            } else {
                handler.handle(client, request, reply);
            }
        };
    }

    @Override
    public void watchCluster(Partitions partitions) {
        membership.watchCluster(new FetchesAsHeartbeats(journal), partitions);
    }

    @Override
    public boolean isController() {
        return journal.isLeader();
    }

    @Override
    public boolean hasContact() {
        return journal.hasLeader() && !journal.isLeftBehind();
    }

    @Override
    public void leave(Runnable then) {
        membership.leave(then);
    }

    /** Each broker fetches the metadata log from the controller all the time, so it needs no other heartbeat. */
    private record FetchesAsHeartbeats(QuorumJournal journal) implements Controller.Quorum {
        @Override
        public boolean isController() {
            return journal.isLeader();
        }

        @Override
        public long silentMs(int brokerId) {
            return switch (journal.presence(brokerId)) {
                case PRESENT, DISCONNECTED -> journal.silentMs(brokerId);
                case REFUSED, LEFT_BEHIND -> Integer.MAX_VALUE;        // as good as for ever, and cannot overflow
            };
        }

        @Override
        public boolean isConnected(int brokerId) {
            return journal.presence(brokerId) == Presence.PRESENT;
        }

        @Override
        public String whyFenced(int brokerId) {
            return switch (journal.presence(brokerId)) {
                case PRESENT, DISCONNECTED -> Controller.Quorum.super.whyFenced(brokerId);
                case REFUSED -> "it refuses connections";
                case LEFT_BEHIND -> "it cannot store the metadata";
            };
        }

        @Override
        public void onSuspicion(Runnable listener) {
            journal.onPresenceChange(listener);
        }
    }
}
