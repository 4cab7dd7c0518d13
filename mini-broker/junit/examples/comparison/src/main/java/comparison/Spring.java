package comparison;

import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.EmbeddedKafkaZKBroker;

/** Starts what {@code @EmbeddedKafka} starts. The arguments are the number of brokers, and raft or zookeeper. */
final class Spring {
    private static EmbeddedKafkaBroker cluster;

    private Spring() {}

    public static void main(String[] arguments) throws Exception {
        var brokers = Integer.parseInt(arguments[0]);
        FirstRecord.measure(() -> {
            cluster = arguments[1].equals("raft") ? new EmbeddedKafkaKraftBroker(brokers, 1, FirstRecord.TOPIC)
                : new EmbeddedKafkaZKBroker(brokers, false, 1, FirstRecord.TOPIC);
            cluster.afterPropertiesSet();
            return cluster.getBrokersAsString();
        });
        cluster.destroy();
        System.exit(0);
    }
}
