package shipping;

import static org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.LEAVE_GROUP;
import static org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP;
import static org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.state.HostInfo;

/** Runs one instance of {@link Counts}, with its probes and queries. book/streams-in-production.adoc explains it. */
final class Service implements AutoCloseable {
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final boolean leavesGroup;
    private final KafkaStreams streams;
    private final Http http;

    /** Checks the settings and the topics, so that a mistake shows before this instance disturbs its group. */
    Service(String bootstrapServers, Environment environment) throws IOException, InterruptedException {
        var settings = Settings.service(bootstrapServers, environment);
        var self = HostInfo.buildFromEndpoint(settings.getProperty("application.server"));
        leavesGroup = environment.leavesGroup();
        RequiredTopics.check(settings, Settings.READINGS, Settings.COUNTS);

        http = new Http(new InetSocketAddress(environment.httpInterface(), self.port()));
        streams = new KafkaStreams(Counts.topology(settings), settings);
        streams.setStateListener((now, before) -> System.out.println("Kafka Streams is " + now));
        streams.setUncaughtExceptionHandler(e -> {
            failure.complete(e);
            return SHUTDOWN_CLIENT;
        });

        var probes = new Probes(streams);
        var queries = new Queries(streams, self);
        http.get("/alive", rest -> probes.alive());
        http.get("/ready", rest -> probes.ready());
        http.get("/tasks", rest -> probes.tasks());
        http.get("/counts/", queries::anywhere);
        http.get(Queries.LOCAL, queries::here);
    }

    void start() {
        streams.start();
        http.start();
    }

    /** Waits for ever, unless a thread of Kafka Streams fails. */
    Throwable awaitFailure() {
        return failure.join();
    }

    // tag::close[]
    @Override
    public void close() {
        streams.close(CloseOptions.groupMembershipOperation(leavesGroup ? LEAVE_GROUP : REMAIN_IN_GROUP)
            .withTimeout(Duration.ofSeconds(45)));       // less than the pod's terminationGracePeriodSeconds
        http.stop();
    }
    // end::close[]
}
