package minibroker;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogReader;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.metadata.LocalJournal;
import minibroker.metadata.MetadataRecordCodec;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.BatchValidator;
import minibroker.record.Record;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;
import minibroker.runtime.Storage;
import minibroker.runtime.StorageFile;
import minibroker.runtime.Worker;
import minibroker.segment.Segment;
import minibroker.segment.SegmentNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the metadata log of a data directory that the first version of this broker has written. Everything else in such a
 * directory is as it is today. You can read the layers without this class.
 *
 * <pre>
 *   old   kind int8, version int8 (always 0), fields        the first record is a RegisterBroker, kind 5
 *   new   kind int8, fields                                 no record has kind 5
 * </pre>
 *
 * <p><b>Invariant:</b> all segments are replaced together, with {@link PartitionLog#replaceSegments}. So after a crash the log is
 * either old, and the next start converts it, or new. Every record keeps its offset.
 */
final class OldMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(OldMetadata.class);
    private static final String DIRECTORY = LocalJournal.PARTITION.topicPartition().toString();
    private static final int REGISTER_BROKER = 5;
    private static final int RACK = 12;                          // its position in the fields of a RegisterBroker
    private static final int FIRST_BATCH_BYTES = 1 << 16;        // it has that one record
    private static final int CHUNK_BYTES = 1 << 20;
    private static final LogSettings KEEP_FOR_EVER =
            LogSettings.from(Settings.of(LogSettings.ALL, Map.of()).with("retention.ms", "-1"));

    /** The new kind for each old one: Topic, Partition, RemoveTopic, Config, RegisterBroker, UnregisterBroker, ProducerIds. */
    private static final byte[] KINDS = {-1, 2, 3, 9, 4, 0, 1, 15};

    private OldMetadata() {}

    /**
     * Converts the log if it is an old one. Call this before the directory is opened.
     *
     * @throws IOException if the directory is in use or belongs to another broker, or if the disk is full. Nothing is lost
     */
    static void convert(Environment env, LogDirectorySettings settings, MetadataRecordCodec codec) throws IOException {
        if (!isOld(env.storage())) {
            return;
        }
        var here = new Environment(env.clock(), env.random(), env.storage(), env.transport(), new SameThread());
        var logs = LogDirectory.open(here, new EventLoop(env.clock(), env.transport()), settings, DerivedStateFactory.NONE);
        try {
            var log = logs.createIntact(LocalJournal.PARTITION, KEEP_FOR_EVER);
            if (isOld(env.storage())) {                          // opening the log may have completed an interrupted conversion
                replaceSegments(log, codec);
            }
            logs.close();
            LOG.info("converted the metadata in {}, which an older version has written", env.storage().location());
        } catch (IOException | RuntimeException e) {
            logs.abandon();
            throw new IOException(("cannot convert the metadata in %s, which an older version has written. Nothing is lost, and "
                    + "the next start tries again: %s").formatted(env.storage().location(), e.getMessage()), e);
        }
    }

    private static boolean isOld(Storage storage) throws IOException {
        var names = storage.exists(DIRECTORY) ? storage.list(DIRECTORY) : List.<String>of();
        var first = names.stream().filter(name -> name.endsWith(SegmentNames.LOG)).findFirst();
        return first.isPresent() && isOld(storage.open(DIRECTORY + "/" + first.get()));
    }

    private static boolean isOld(StorageFile firstSegment) throws IOException {
        try (firstSegment) {
            var bytes = ByteBuffer.allocate((int) Math.min(firstSegment.size(), FIRST_BATCH_BYTES));
            firstSegment.read(bytes, 0);
            if (!BatchValidator.inspect(bytes.flip(), 0, bytes.limit()).isWhole()) {
                return false;
            }
            var value = BatchRecords.of(bytes, 0).iterator().next().value();
            return value != null && value.hasRemaining() && value.get() == REGISTER_BROKER;
        }
    }

    private static void replaceSegments(PartitionLog log, MetadataRecordCodec codec) throws IOException {
        log.applyRetention(Long.MAX_VALUE);                      // closes the active segment: only closed ones can be replaced
        var old = List.copyOf(log.segments().subList(0, log.segments().size() - 1));
        var fresh = new ArrayList<Segment>();
        for (var segment : old) {
            var copy = log.newCleanedSegment(segment.baseOffset());
            fresh.add(copy);
            var reader = new LogReader(log, segment.baseOffset(), segment.nextOffset());
            while (reader.read(CHUNK_BYTES, (header, records) -> {
                var batch = BatchBuilder.startingAt(header.baseOffset()).leaderEpoch(header.partitionLeaderEpoch());
                for (var record : records) {
                    batch.append(record.timestampMs(), null, converted(record, codec));
                }
                var bytes = batch.build();
                copy.append(bytes, List.of(BatchHeader.read(bytes, 0)));
            })) {}
            copy.seal();
        }
        log.replaceSegments(old, fresh);
    }

    /** Returns the value of a record in the present format. Only a RegisterBroker has its fields in another order, too. */
    private static byte[] converted(Record record, MetadataRecordCodec codec) throws IOException {
        var old = record.value();
        var kind = old.get(old.position());
        var fields = old.slice(old.position() + 2, old.remaining() - 2);
        var value = ByteBuffer.allocate(1 + fields.remaining()).put(KINDS[kind]);
        if (kind == REGISTER_BROKER) {                           // id, epoch, rack, endpoints: the rack is the last one now
            var rackBytes = Integer.BYTES + Math.max(0, fields.getInt(RACK));
            value.put(fields.slice(0, RACK)).put(fields.slice(RACK + rackBytes, fields.limit() - RACK - rackBytes))
                    .put(fields.slice(RACK, rackBytes));
        } else {
            value.put(fields);
        }
        codec.decode(value.flip(), record.offset());             // throws before anything is replaced
        return value.array();
    }

    /** Does all work in the calling thread, so that nothing remains to be done when the directory is closed. */
    private static final class SameThread implements Worker {
        @Override
        public <T> void run(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
            T result = null;
            Exception failure = null;
            try {
                result = slowWork.call();
            } catch (Exception e) {
                failure = e;
            }
            whenDone.accept(result, failure);
        }

        @Override
        public <T> void runLong(Callable<T> slowWork, BiConsumer<T, Exception> whenDone) {
            run(slowWork, whenDone);
        }
    }
}
