package comparison;

import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** Starts what {@code @EmbeddedKafka} starts. The argument is the number of brokers. */
final class Spring {
    private static EmbeddedKafkaBroker cluster;

    private Spring() {}

    public static void main(String[] arguments) throws Exception {
        var brokers = Integer.parseInt(arguments[0]);
        FirstRecord.measure(() -> {
            cluster = new EmbeddedKafkaKraftBroker(brokers, 1, FirstRecord.TOPIC);
            cluster.afterPropertiesSet();
            return cluster.getBrokersAsString();
        });
        cluster.destroy();
        System.exit(0);
    }
}
