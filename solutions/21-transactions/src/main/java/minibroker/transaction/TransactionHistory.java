package minibroker.transaction;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.record.BatchRecords;
import minibroker.record.Record;
import minibroker.runtime.Storage;
import minibroker.segment.SegmentNames;
import minibroker.segment.SoundBatches;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this broker's replicas of {@code __transaction_state} show about past transactions, for a log that has lost markers. That
 * log is repaired before any coordinator runs, so this class reads the files itself, at the first question.
 *
 * <p>The replicas may be compacted, behind or on other brokers. Therefore false always means "not known". Loop thread only.
 */
public final class TransactionHistory {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionHistory.class);

    private final List<Storage> directories;
    private final boolean isAlone;
    private final Map<Long, BitSet> committedEpochs = new TreeMap<>();         // by producer id
    private final Map<Long, Integer> completeBelowEpoch = new TreeMap<>();
    private boolean isRead;

    /** @param isAlone true for a broker without a cluster, whose replicas are never behind */
    public TransactionHistory(List<Storage> directories, boolean isAlone) {
        this.isAlone = isAlone;
        this.directories = directories;
    }

    /** Returns true if this epoch had a single transaction, as with transaction version 2, and that was committed. */
    public boolean isCommitted(long producerId, short epoch) {
        readOnce();
        return committedEpochs.containsKey(producerId) && committedEpochs.get(producerId).get(epoch);
    }

    /** Returns true if the coordinator has written all markers for this epoch, so that it will send none again. */
    public boolean isComplete(long producerId, short epoch) {
        readOnce();
        return epoch < completeBelowEpoch.getOrDefault(producerId, 0);
    }

    /** Frees the memory. A later question reads the files again. */
    public void forget() {
        committedEpochs.clear();
        completeBelowEpoch.clear();
        isRead = false;
    }

    private void readOnce() {
        if (!isRead) {
            isRead = true;
            directories.forEach(this::readDirectory);
        }
    }

    private void readDirectory(Storage storage) {
        try {
            for (var folder : storage.list("")) {
                if (folder.matches(TransactionSettings.TOPIC + "-\\d+")) {
                    readLog(storage, folder);
                }
            }
        } catch (IOException | RuntimeException e) {                           // the second for a record that cannot be parsed
            LOG.warn("Cannot read all past transactions in {}: {}", storage.location(), e.toString());
        }
    }

    private void readLog(Storage storage, String folder) throws IOException {
        for (var name : storage.list(folder)) {
            var baseOffset = SegmentNames.baseOffsetOf(name);
            if (baseOffset.isPresent() && name.endsWith(SegmentNames.LOG)) {
                try (var file = storage.open(folder + "/" + name)) {
                    for (var batches = new SoundBatches(file, baseOffset.getAsLong()); batches.next(); ) {
                        BatchRecords.of(batches.bytes(), 0).forEach(this::note);
                    }
                }
            }
        }
    }

    private void note(Record record) {
        if (record.value() == null) {
            return;                                                            // the transactional id has expired
        }
        var stored = TransactionRecordCodec.readValue(record.value());
        var epoch = stored.transaction().epoch();
        if (stored.state().isCommitted() && epoch > 0 && stored.hasEnded(epoch - 1)) {
            committedEpochs.computeIfAbsent(stored.producerId(), id -> new BitSet()).set(epoch - 1);
        }
        if (stored.state().isPrepared()) {
            completeBelowEpoch.put(stored.producerId(), stored.hasEnded(epoch - 1) ? epoch - 1 : epoch);
        } else {
            var isIdle = isAlone && stored.state() != TransactionState.ONGOING;
            completeBelowEpoch.put(stored.producerId(), isIdle ? epoch + 1 : epoch);
            completeBelowEpoch.put(stored.previousProducerId(), (int) Short.MAX_VALUE);
        }
    }
}
