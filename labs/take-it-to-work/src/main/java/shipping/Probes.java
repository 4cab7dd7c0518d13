package shipping;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.LagInfo;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.ThreadMetadata;
import org.apache.kafka.streams.processor.TaskId;
import shipping.Http.Response;

/** Reports the condition of one instance, to Kubernetes and to people. */
final class Probes {
    /** The default of {@code acceptable.recovery.lag}: Kafka Streams treats a copy that is this close as caught up. */
    private static final long ACCEPTABLE_LAG = 10_000;

    private final KafkaStreams streams;
    private volatile boolean hasCaughtUp;

    Probes(KafkaStreams streams) {
        this.streams = streams;
    }

    // tag::probes[]
    Response alive() {
        var state = streams.state();
        return new Response(state.hasCompletedShutdown() ? 503 : 200, state.name());
    }

    Response ready() {
        if (!hasCaughtUp && streams.state() == State.RUNNING
                && largestLag() <= ACCEPTABLE_LAG) {
            hasCaughtUp = true;
        }
        return hasCaughtUp && streams.state().isRunningOrRebalancing()
            ? Response.ok("ready")
            : Response.unavailable("starting, restoring or closing");
    }
    // end::probes[]

    Response tasks() {
        return Response.ok(streams.state() + ", active " + ids(ThreadMetadata::activeTasks)
            + ", standby " + ids(ThreadMetadata::standbyTasks) + ", largest lag " + largestLag());
    }

    /** Returns how many offsets the slowest local store, active or standby, is behind its changelog. This asks the brokers. */
    private long largestLag() {
        return streams.allLocalStorePartitionLags().values().stream().flatMap(partitions -> partitions.values().stream())
            .mapToLong(LagInfo::offsetLag).max().orElse(0);
    }

    private List<TaskId> ids(Function<ThreadMetadata, Set<TaskMetadata>> kind) {
        return streams.metadataForLocalThreads().stream().map(kind).flatMap(Set::stream)
            .map(TaskMetadata::taskId).sorted().toList();
    }
}
