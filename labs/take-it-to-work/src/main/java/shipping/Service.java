package shipping;

import static org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.LEAVE_GROUP;
import static org.apache.kafka.streams.CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP;
import static org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.state.HostInfo;

/** Runs one instance of {@link Counts}, with its probes and queries. book/streams-in-production.adoc explains it. */
final class Service implements AutoCloseable {
    /** Less than the pod's terminationGracePeriodSeconds. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(45);

    /** One {@code KafkaStreams}, which can be started only once, and the objects that use it. */
    private record Client(KafkaStreams streams, Probes probes, Queries queries) {}

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final Properties settings;
    private final HostInfo self;
    private final boolean leavesGroup;
    private final Http http;
    private volatile Client client;
    private boolean isClosed;                            // guarded by this

    /** Checks the settings and the topics, so that a mistake shows before this instance disturbs its group. */
    Service(String bootstrapServers, Environment environment) throws IOException, InterruptedException {
        settings = Settings.service(bootstrapServers, environment);
        self = HostInfo.buildFromEndpoint(settings.getProperty("application.server"));
        leavesGroup = environment.leavesGroup();
        RequiredTopics.check(settings, Settings.READINGS, Settings.COUNTS);

        http = new Http(new InetSocketAddress(environment.httpInterface(), self.port()));
        client = newClient();
        http.get("/alive", rest -> client.probes().alive());
        http.get("/ready", rest -> client.probes().ready());
        http.get("/tasks", rest -> client.probes().tasks());
        http.get("/counts/", container -> client.queries().anywhere(container));
        http.get(Queries.LOCAL, container -> client.queries().here(container));
    }

    private Client newClient() {
        var streams = new KafkaStreams(Counts.topology(settings), settings);
        // tag::handler[]
        streams.setUncaughtExceptionHandler(e -> {
            if (!isExpiredTransaction(e)) {
                failure.complete(e);                             // main then ends the process
            }
            return SHUTDOWN_CLIENT;                              // leads to the state PENDING_ERROR
        });
        streams.setStateListener((now, before) -> {
            System.out.println("Kafka Streams is " + now);
            if (now == KafkaStreams.State.PENDING_ERROR && !failure.isDone()) {
                new Thread(this::restart).start();               // not in the failed thread, because close waits for that
            }
        });
        // end::handler[]
        return new Client(streams, new Probes(streams), new Queries(streams, self));
    }

    /** Apache Kafka 4.4.0 can answer INVALID_TXN_STATE after it has aborted a transaction for its timeout (KAFKA-20785). */
    private static boolean isExpiredTransaction(Throwable e) {
        return e != null && (e instanceof InvalidTxnStateException || isExpiredTransaction(e.getCause()));
    }

    /** Not REPLACE_THREAD: a new thread has another group.instance.id, so the group would wait for the old one's session. */
    private void restart() {
        try {
            if (!client.streams().close(CLOSE_TIMEOUT)) {
                throw new IllegalStateException("Kafka Streams has not closed within " + CLOSE_TIMEOUT.toSeconds() + " s");
            }
            synchronized (this) {
                if (!isClosed) {
                    System.out.println("A transaction has expired, so Kafka Streams starts again");
                    client = newClient();
                    client.streams().start();
                }
            }
        } catch (RuntimeException e) {
            failure.complete(e);
        }
    }

    void start() {
        client.streams().start();
        http.start();
    }

    /** Waits for ever, unless Kafka Streams fails and is not started again. */
    Throwable awaitFailure() {
        return failure.join();
    }

    // tag::close[]
    @Override
    public synchronized void close() {
        isClosed = true;
        client.streams().close(CloseOptions.groupMembershipOperation(leavesGroup ? LEAVE_GROUP : REMAIN_IN_GROUP)
            .withTimeout(CLOSE_TIMEOUT));
        http.stop();
    }
    // end::close[]
}
