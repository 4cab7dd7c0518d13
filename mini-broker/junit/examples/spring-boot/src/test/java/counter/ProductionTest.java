package counter;

import static org.assertj.core.api.Assertions.assertThat;

import minibroker.testing.StoredRecord;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.ActiveProfiles;

@DisplayName("A Streams application with its production properties")
@SpringBootTest
@ActiveProfiles("production")
@WithCluster(topics = {"orders", "counts"}, security = "SSL")
class ProductionTest {
    @Autowired KafkaTemplate<String, String> template;
    TestCluster cluster;

    @SpringBootApplication
    @EnableKafkaStreams
    static class Counter {
        @Bean
        KStream<String, String> counts(StreamsBuilder builder) {
            var counts = builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey().count().toStream().mapValues(count -> count.toString());
            counts.to("counts", Produced.with(Serdes.String(), Serdes.String()));
            return counts;
        }
    }

    @RepeatedTest(2)
    @DisplayName("counts from zero in each new cluster, and once although a response is lost")
    void counts(RepetitionInfo test) {
        var fault = cluster.next("Produce").from("counter-*").forTopic("counts").loseResponse();

        template.send("orders", "mangoes", "1 kg");

        fault.await();
        cluster.awaitNoLag("counter");
        assertThat(cluster.awaitNewRecords("counts", 1)).singleElement().returns("mangoes", StoredRecord::keyText)
            .returns("" + test.getCurrentRepetition(), StoredRecord::valueText);
    }
}
