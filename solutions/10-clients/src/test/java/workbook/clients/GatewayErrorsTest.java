package workbook.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Our gateway, when the second of three readings fails")
class GatewayErrorsTest {
    private static final Reading A = new Reading("a", 1, -18);
    private static final Reading B = new Reading("b", 1, -18);
    private static final Reading C = new Reading("c", 1, -18);

    private final Gateway gateway = new Gateway();

    @BeforeEach
    void addThree() {
        List.of(A, B, C).forEach(gateway::add);
    }

    static Stream<KafkaException> faultsOfTheReading() {
        return Stream.of(new RecordTooLargeException("large"), new InvalidRecordException("no key"),
            new SerializationException("no JSON"));
    }

    @ParameterizedTest
    @MethodSource("faultsOfTheReading")
    @DisplayName("by its own fault, sends the others, reports it, and sends it again only on request")
    void faultOfTheReading(KafkaException error) throws InterruptedException {
        assertThat(upload(error)).containsExactly(A, B, C);
        assertThat(upload(null)).isEmpty();
        assertThat(gateway.pending()).containsExactly(B);
        assertThat(gateway.permanentErrors()).containsOnlyKeys(B).containsValue(error);

        gateway.forgetErrors();
        assertThat(upload(null)).containsExactly(B);
        assertThat(gateway.pending()).isEmpty();
    }

    @Test
    @DisplayName("with a retriable error, stops, reports nothing, and continues in the next upload")
    void retriable() throws InterruptedException {
        assertThat(upload(new TimeoutException())).containsExactly(A, B);
        assertThat(gateway.permanentErrors()).isEmpty();
        assertThat(upload(null)).containsExactly(B, C);
    }

    @Test
    @DisplayName("for lack of a permission, stops, and reports that until an upload succeeds")
    void unauthorized() throws InterruptedException {
        assertThat(upload(new TopicAuthorizationException(Set.of(Reading.TOPIC)))).containsExactly(A, B);
        assertThat(gateway.permanentErrors()).containsOnlyKeys(B);
        assertThat(upload(null)).containsExactly(B, C);
        assertThat(gateway.permanentErrors()).isEmpty();
    }

    @Test
    @DisplayName("because the producer is closed, passes on the exception, and loses nothing")
    void closed() throws InterruptedException {
        assertThatThrownBy(() -> upload(new IllegalStateException("closed"))).hasMessage("closed");
        assertThat(upload(null)).contains(B, C);
    }

    /** Returns the readings for which send was called. Like Kafka's producer, it throws all but the errors of the protocol. */
    private List<Reading> upload(RuntimeException errorOfB) throws InterruptedException {
        var sent = new ArrayList<Reading>();
        gateway.upload(new MockProducer<>() {
            @Override
            public Future<RecordMetadata> send(ProducerRecord<String, Reading> record) {
                sent.add(record.value());
                if (errorOfB == null || !record.value().equals(B)) {
                    return CompletableFuture.completedFuture(null);
                }
                if (errorOfB instanceof ApiException) {
                    return CompletableFuture.failedFuture(errorOfB);
                }
                throw errorOfB;
            }
        });
        return sent;
    }
}
