package minibroker;

import static minibroker.KeptBatches.Outcome.ABORTED;
import static minibroker.KeptBatches.Outcome.COMMITTED;
import static minibroker.KeptBatches.Outcome.UNDECIDED;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * {@code java -jar mini-broker.jar --resend}: sends {@link KeptBatches} to a partition with a stock producer. Keys, values,
 * headers, timestamps and the order stay as they were. A second run would write duplicates, so all checks come before the first
 * record.
 *
 * <p>A producer continues after a rejected batch, and a record that is sent again later would be out of order. So this class
 * sends a window of about one batch, waits for each result, and sends nothing more after a failure.
 */
final class Resend {
    private static final int MAX_BATCH_BYTES = 32 << 10;

    /** The result is the failure, or null if the record was acknowledged. */
    private record Sent(long oldOffset, CompletableFuture<Exception> result) {}

    private final ResendOptions options;
    private final KeptBatches batches;
    private final List<Sent> window = new ArrayList<>();
    private final OffsetRanges unacknowledgedOffsets = new OffsetRanges();
    private int batchBytes;
    private int windowBytes;                 // at most half of that, because a record can grow in its new batch
    private long wanted;
    private long acknowledged;
    private String firstFailure;             // null until a record has failed

    private Resend(ResendOptions options) throws IOException {
        this.options = options;
        this.batches = new KeptBatches(options.files());
    }

    /** Runs the command, and returns its exit code: 0, 1 after a failure, or 2 for wrong arguments. */
    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        try {
            new Resend(ResendOptions.parse(arguments)).run(out);
            return 0;
        } catch (IllegalArgumentException e) {
            err.println(arguments.contains("--help") ? ResendOptions.USAGE : e.getMessage() + "\n" + ResendOptions.USAGE);
            return 2;
        } catch (IOException | KafkaException e) {
            err.println("cannot resend: " + e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause().getMessage()));
            return 1;
        }
    }

    private void run(PrintStream out) throws IOException {
        requireDecision();
        try (var admin = Admin.create(options.client())) {
            requirePartition(admin);
            batchBytes = Math.min(MAX_BATCH_BYTES, largestBatch(admin));
        }
        var sendsUndecided = "send".equals(options.undecided());
        try (var producer = newProducer()) {
            batches.forEach(sendsUndecided ? List.of(COMMITTED, UNDECIDED) : List.of(COMMITTED),
                    (header, bytes) -> send(bytes, producer));
            awaitWindow(producer);
        } finally {
            out.println("sent " + acknowledged + " record(s) to " + options.target());
        }
        requireAllAcknowledged();
        out.printf("skipped %d aborted record(s), %d undecided record(s) and %d damaged byte(s)%n",
                batches.records(ABORTED), sendsUndecided ? 0 : batches.records(UNDECIDED), batches.damagedBytes());
    }

    private void requireDecision() throws IOException {
        if (batches.records(COMMITTED) + batches.records(ABORTED) + batches.records(UNDECIDED) == 0) {
            throw new IOException("the files have no sound record");
        }
        if (batches.records(UNDECIDED) > 0 && options.undecided() == null) {
            throw new IOException(batches.records(UNDECIDED) + " record(s) belong to transactions whose end is not in the files, "
                    + "so they may have been aborted. Nothing was sent; add --undecided send or --undecided skip");
        }
    }

    /** A producer would create a missing topic, or wait a minute for it. */
    private void requirePartition(Admin admin) throws IOException {
        var topic = options.target().topic();
        try {
            var found = admin.describeTopics(List.of(topic)).allTopicNames().toCompletionStage().toCompletableFuture().join();
            if (found.get(topic).partitions().size() <= options.target().partition()) {
                throw new IOException("there is no partition " + options.target());
            }
        } catch (CompletionException e) {
            throw new IOException("cannot find the topic " + topic, e.getCause());
        }
    }

    /** With a larger {@code batch.size}, the producer would repeat a rejected batch until its timeout. */
    private int largestBatch(Admin admin) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, options.target().topic());
        return admin.describeConfigs(List.of(topic)).all().toCompletionStage().toCompletableFuture()
                .thenApply(configs -> Integer.parseInt(configs.get(topic).get("max.message.bytes").value()))
                .exceptionally(notPermitted -> MAX_BATCH_BYTES).join();
    }

    /** A large record must fit again, so only the broker limits the size, and compressed records are compressed again. */
    private Producer<byte[], byte[]> newProducer() {
        var settings = new Properties();
        settings.put("max.request.size", Integer.MAX_VALUE);
        settings.put("compression.type", CompressionType.forId(batches.codec()).name);
        settings.put("batch.size", batchBytes);
        settings.put("linger.ms", 1_000);                      // the end of a window sends the batch
        settings.putAll(options.client());
        settings.put("acks", "all");
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private void send(ByteBuffer batch, Producer<byte[], byte[]> producer) {
        for (var old : MemoryRecords.readableRecords(batch).records()) {
            if (options.offsets().test(old.offset())) {
                send(old, producer);
            } else {
                awaitWindow(producer);
                unacknowledgedOffsets.endRange();
            }
        }
    }

    private void send(Record old, Producer<byte[], byte[]> producer) {
        wanted++;
        if (windowBytes + old.sizeInBytes() > batchBytes / 2) {
            awaitWindow(producer);
        }
        if (firstFailure != null) {
            unacknowledgedOffsets.add(old.offset());
            return;
        }
        var result = start(old, producer);
        window.add(new Sent(old.offset(), result));
        windowBytes += old.sizeInBytes();
        if (result.isDone()) {
            awaitWindow(producer);                             // the producer itself has rejected it
        }
    }

    private CompletableFuture<Exception> start(Record old, Producer<byte[], byte[]> producer) {
        var record = new ProducerRecord<>(options.target().topic(), options.target().partition(),
                old.timestamp() < 0 ? null : old.timestamp(), Utils.toNullableArray(old.key()),
                Utils.toNullableArray(old.value()), List.of(old.headers()));
        var result = new CompletableFuture<Exception>();
        try {
            producer.send(record, (where, failure) -> result.complete(failure));
        } catch (KafkaException | IllegalStateException e) {
            result.complete(e);
        }
        return result;
    }

    private void awaitWindow(Producer<byte[], byte[]> producer) {
        if (!window.isEmpty()) {
            producer.flush();
            window.forEach(this::noteResult);
            window.clear();
            windowBytes = 0;
        }
    }

    private void noteResult(Sent sent) {
        var failure = sent.result().join();
        if (failure == null) {
            acknowledged++;
            unacknowledgedOffsets.endRange();
            return;
        }
        unacknowledgedOffsets.add(sent.oldOffset());
        if (firstFailure == null) {
            firstFailure = "the record with the old offset " + sent.oldOffset() + " has failed: " + failure;
        }
    }

    private void requireAllAcknowledged() throws IOException {
        if (acknowledged < wanted) {
            throw new IOException(("%s%n%d of %d record(s) were not acknowledged. Remove the cause, and send them by repeating "
                    + "the command with%n  --offsets %s")
                    .formatted(firstFailure, wanted - acknowledged, wanted, unacknowledgedOffsets));
        }
    }
}
