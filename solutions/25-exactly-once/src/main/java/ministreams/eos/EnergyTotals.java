package ministreams.eos;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import ministreams.Connection;
import ministreams.Engine;
import ministreams.Topology;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds up the electricity that each customer's containers have used. The totals are billed, so they must be exact. */
public final class EnergyTotals {
    /** {@code c-1 = fishery 120}: the container, its customer, and the watt-hours since its last reading. */
    public static final String INPUT = "energy-readings";
    /** {@code fishery = 4800}. Read it with {@code isolation.level=read_committed}. */
    public static final String OUTPUT = "energy-totals";

    private static final Pattern READING = Pattern.compile("\\S+\\s+\\d{1,12}");
    private static final Logger log = LoggerFactory.getLogger(EnergyTotals.class);

    private EnergyTotals() {}

    public static Topology topology() {
        // tag::topology[]
        return new Topology("energy", INPUT)
                .flatMapValues(EnergyTotals::ifValid)
                .groupBy((container, reading) -> reading.split("\\s+")[0])
                .sum("sums", reading -> Long.parseLong(reading.split("\\s+")[1]))
                .to(OUTPUT);
        // end::topology[]
    }

    private static List<String> ifValid(String reading) {
        if (READING.matcher(reading.strip()).matches()) {
            return List.of(reading.strip());
        }
        log.warn("Skipped \"{}\": a reading has a customer and watt-hours, such as \"fishery 120\"", reading);
        return List.of();
    }

    /** Returns an engine that processes each record exactly once. */
    public static Engine engine(Connection connection) {
        var topology = topology();
        try {
            // tag::engine[]
            Map<String, Object> readCommitted = Map.of("isolation.level", "read_committed");
            var consumer = connection.member(topology, readCommitted);
            var producer = connection.producer(Map.of(
                    "transactional.id", topology.applicationId() + "-" + connection.instance(),
                    "transaction.timeout.ms", 10_000));
            var changelogs = new CommittedChangelogs(connection.consumer(readCommitted),
                    connection.consumer(Map.of("isolation.level", "read_uncommitted")));
            return new Engine(topology, consumer, new ExactlyOnce(producer, consumer), changelogs, connection::close);
            // end::engine[]
        } catch (KafkaException e) {
            connection.close();
            throw e;
        }
    }

    /** Works until the process is stopped. The arguments are those of a {@link Connection}. */
    public static void main(String[] arguments) throws InterruptedException {
        var connection = new Connection(arguments);
        connection.createTopics(topology());
        try (var supervisor = new Supervisor(() -> engine(connection))) {
            while (true) {
                supervisor.turn();
            }
        }
    }
}
