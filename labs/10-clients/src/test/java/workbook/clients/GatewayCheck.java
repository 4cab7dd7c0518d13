package workbook.clients;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Keep a reading until it is acknowledged")
class GatewayCheck {
    private static final List<String> SIX = List.of("c1", "a2", "b3", "a4", "c5", "b6");

    private static Gateway gateway() {
        var gateway = new Gateway();
        SIX.forEach(name -> gateway.add(SmallTopic.reading(name)));
        return gateway;
    }

    private static List<String> pendingAfterUpload(Gateway gateway, ScriptedProducer producer) throws InterruptedException {
        gateway.upload(producer);
        return SmallTopic.names(gateway.pending());
    }

    private static void uploadMayThrow(Gateway gateway, ScriptedProducer producer) throws InterruptedException {
        try {
            gateway.upload(producer);
        } catch (KafkaException permitted) {
            // the caller would report it, and continue with a new producer
        }
    }

    private static ScriptedProducer refusingTooLarge() {
        return new ScriptedProducer().refusing(new RecordTooLargeException("larger than max.request.size"),
            List.of(SmallTopic.reading("a2")));
    }

    /** Returns true if {@code pending()} shows the reading, or another method that the learner has added for this. */
    private static boolean returnsSomewhere(Gateway gateway, Reading reading) throws ReflectiveOperationException {
        var shown = new StringBuilder(gateway.pending().toString());
        for (var method : Gateway.class.getDeclaredMethods()) {
            if (method.getParameterCount() == 0 && method.getReturnType() != void.class
                    && !Modifier.isPrivate(method.getModifiers()) && !Modifier.isStatic(method.getModifiers())) {
                shown.append(method.invoke(gateway));
            }
        }
        return shown.toString().contains(reading.toString());
    }

    @Test
    @DisplayName("the readings are sent in their order, with the container as the key")
    @Must("key")
    void sendsWithKey() throws Exception {
        var producer = new ScriptedProducer();
        gateway().upload(producer);
        producer.flush();
        expect("the readings at the broker (container and time)", SmallTopic.names(producer.readings())).toBe(SIX,
            "Send each pending reading once, in the order of the calls of add.");
        for (var record : producer.stored()) {
            expect("the topic", record.topic()).toBe(Reading.TOPIC, "The consumers read Reading.TOPIC.");
            expect("the key", record.key()).toBe(record.value().container(),
                "Without this key, the readings of one container go to different partitions, and lose their order.");
        }
        expect("whether the producer is closed", producer.closed()).toBe(false, "The next upload needs it, too.");
    }

    @Test
    @DisplayName("the gateway sends all readings before it waits")
    @Must("batch")
    void waitsOnce() throws Exception {
        var producer = new ScriptedProducer();
        gateway().upload(producer);
        expect("how often you have waited for the broker", producer.roundTrips()).toBe(1, producer.roundTrips() == 0
            ? "send only puts a record into a buffer. Wait with flush() or get() before upload returns."
            : "If you wait after each send, each batch has one record. Send all of them first.");
    }

    @Test
    @DisplayName("a reading that was acknowledged is not sent again")
    @Must("keep")
    void forgetsAcknowledged() throws Exception {
        var gateway = gateway();
        expect("the pending readings before the upload", SmallTopic.names(gateway.pending())).toBe(SIX, "None was sent yet.");
        var producer = new ScriptedProducer();
        expect("the pending readings", pendingAfterUpload(gateway, producer)).toBe(List.of(), "All six were acknowledged.");
        gateway.upload(producer);
        expect("the readings at the broker after two uploads", SmallTopic.names(producer.readings())).toBe(SIX,
            "The second upload has nothing to send.");
    }

    @Test
    @DisplayName("readings that have failed stay pending, and are the first ones of the next upload")
    @Must("keep")
    void keepsFailed() throws Exception {
        var gateway = gateway();
        for (int upload = 1; upload <= 2; upload++) {
            var pending = pendingAfterUpload(gateway, new ScriptedProducer(SmallTopic.reading("a2"), SmallTopic.reading("a4")));
            expect("the pending readings after a2 and a4 have failed in upload " + upload, pending).toBe(List.of("a2", "a4"),
                pending.size() < 2 ? "flush() throws nothing if a record fails. Only its future, or its callback, tells you."
                    : "Each partition succeeds or fails alone. Keep exactly those that have failed, in their order.");
        }
        gateway.add(SmallTopic.reading("a7"));
        var producer = new ScriptedProducer();
        gateway.upload(producer);
        expect("the next upload", SmallTopic.names(producer.readings())).toBe(List.of("a2", "a4", "a7"),
            "The oldest reading comes first.");
    }

    @Test
    @DisplayName("results can arrive in the producer's own thread, while the gateway still sends")
    @Must("keep")
    void resultsArriveEarly() throws Exception {
        var gateway = gateway();
        var producer = new ScriptedProducer().withOwnThread();
        try {
            gateway.upload(producer);
        } catch (ConcurrentModificationException e) {
            throw new CheckFailure("upload", "no exception", e.toString(), CheckFailure.FITS + "your callback changes the "
                + "collection over which upload is looping. The producer's thread runs it as soon as a full batch is "
                + "acknowledged, and does not wait for flush().");
        } finally {
            producer.flush();
        }
        expect("the readings at the broker", SmallTopic.names(producer.readings())).toBe(SIX);
        expect("the pending readings", SmallTopic.names(gateway.pending())).toBe(List.of());
    }

    @Test
    @DisplayName("the gateway waits for a slow broker as long as the producer does")
    @Must("keep")
    void slowBroker() throws Exception {
        expect("the pending readings, if the broker acknowledges all six after 19 seconds",
            pendingAfterUpload(gateway(), new ScriptedProducer().slow())).toBe(List.of(),
            "A reading has not failed when you stop waiting for it. The producer still delivers it, and the next upload would "
                + "store it again. Each future has its result after delivery.timeout.ms at the latest.");
    }

    @Test
    @DisplayName("no reading is lost when the buffer is full")
    @Must("keep")
    void fullBuffer() throws Exception {
        var gateway = gateway();
        var producer = new ScriptedProducer().withRoomFor(2);
        for (int upload = 1; upload <= 3; upload++) {
            gateway.upload(producer);
        }
        expect("the readings at the broker after three uploads, with room for two", SmallTopic.names(producer.readings()))
            .toBe(SIX, "If the buffer is full, send returns a future that has failed. What you have not sent stays, too.");
    }

    @Test
    @DisplayName("no reading is lost when send throws")
    @Must("keep")
    void sendThrows() throws Exception {
        var gateway = gateway();
        var producer = new ScriptedProducer().throwingFor(SmallTopic.reading("b3"));
        uploadMayThrow(gateway, producer);
        List<String> lost = new ArrayList<>(SIX);
        lost.removeAll(SmallTopic.names(producer.readings()));
        lost.removeAll(SmallTopic.names(gateway.pending()));
        expect("the readings that are neither acknowledged nor pending", lost).toBe(List.of(),
            "send has thrown an exception for b3. Remove a reading only after its acknowledgement, and not before you send it.");
    }

    @Test
    @DisplayName("a reading that is too large does not vanish")
    @Must("keep")
    void keepsTooLarge() throws Exception {
        var gateway = gateway();
        uploadMayThrow(gateway, refusingTooLarge());
        expect("whether the gateway still has a2, which is too large", returnsSomewhere(gateway, SmallTopic.reading("a2")))
            .toBe(true, "No retry helps this reading, but if you drop it, nobody learns of the loss. Keep it pending, "
                + "or in a second list that a method returns.");
    }

    @Test
    @DisplayName("no reading is given up when the ship is not allowed to write")
    @Must("keep")
    void keepsUnauthorized() throws Exception {
        var gateway = gateway();
        uploadMayThrow(gateway, new ScriptedProducer().refusing(new TopicAuthorizationException(Set.of(Reading.TOPIC)),
            SIX.stream().map(SmallTopic::reading).toList()));
        var producer = new ScriptedProducer();
        uploadMayThrow(gateway, producer);
        expect("the next upload, after somebody has given the permission", SmallTopic.names(producer.readings())).toBe(SIX,
            "A TopicAuthorizationException is not retriable, but nothing is wrong with the readings. Send them again.");
    }

    @Test
    @DisplayName("the producer waits for all replicas, retries without duplicates, and gives up after 20 seconds")
    @Must("producer")
    void settings() {
        var settings = new HashMap<>(Gateway.settings());
        var unknown = settings.keySet().stream().filter(name -> !ProducerConfig.configNames().contains(name)).sorted().toList();
        expect("the settings that Kafka does not know", unknown).toBe(List.of(), "A producer ignores them. Is there a typo?");
        settings.putAll(Map.of("bootstrap.servers", "127.0.0.1:0", "key.serializer", StringSerializer.class,
            "value.serializer", StringSerializer.class));
        var config = new ProducerConfig(settings);
        expect("acks", config.getString("acks").replace("-1", "all")).toBe("all",
            "The gateway forgets what is acknowledged. If only one broker has the reading then, it is lost with this broker.");
        expect("enable.idempotence", config.getBoolean("enable.idempotence")).toBe(true,
            "Without it, a retry can store a batch twice. retries=0 also switches it off.");
        expect("delivery.timeout.ms", config.getInt("delivery.timeout.ms")).toBe(20_000, "It limits all retries together.");
        long attemptMs = config.getLong("linger.ms") + config.getInt("request.timeout.ms");
        expect("linger.ms + request.timeout.ms", attemptMs).toSatisfy(attemptMs < 20_000, "less than 20000",
            "One attempt must leave time for a retry. If it is longer than delivery.timeout.ms, the producer does not start.");
    }

    @Test
    @DisplayName("a reading that can never be sent does not hold back the others")
    @Must("keep")
    void goesOnAfterTooLarge() throws Exception {
        var gateway = gateway();
        var producer = refusingTooLarge();
        for (int upload = 1; upload <= 3; upload++) {
            uploadMayThrow(gateway, producer);
        }
        expect("the readings at the broker after three uploads, if a2 is too large", SmallTopic.names(producer.readings()))
            .toBe(List.of("c1", "b3", "a4", "c5", "b6"), "a2 fails each time, so this ship would never deliver a later reading. "
                + "Look at getCause(): a RecordTooLargeException is permanent and concerns one reading. Go on with the next.");
    }

    @Test
    @DisplayName("an upload ends when the producer accepts no more records")
    @Review
    void stopsWhenFull() throws Exception {
        var producer = new ScriptedProducer().withRoomFor(2);
        gateway().upload(producer);
        expect("the calls of send that have found the buffer full", producer.rejected()).toSatisfy(producer.rejected() <= 1,
            "at most 1", "Each of them waits for max.block.ms, one minute. Stop if send returns a future that has already "
                + "failed (isDone() does not wait) with a RetriableException as the cause. Do not stop at every failure: "
                + "one reading that is too large would then hold back all later ones.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.check(GatewayCalls.class, 80);
    }
}
