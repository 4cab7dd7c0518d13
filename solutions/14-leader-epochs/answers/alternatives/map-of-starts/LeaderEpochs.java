package minibroker.epoch;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Written from the page: a sorted map in place of a list. Its own methods find the neighbours of an epoch. */
public final class LeaderEpochs {
    public record Batch(int epoch, long baseOffset, long lastOffset) {}

    public record EpochEnd(int epoch, long endOffset) {}

    private final TreeMap<Integer, Batch> starts = new TreeMap<>();

    public void appended(Batch batch) {
        starts.putIfAbsent(batch.epoch(), batch);
    }

    public List<Batch> firstBatches() {
        return List.copyOf(starts.values());
    }

    public EpochEnd endOf(int epoch, long logEndOffset) {
        Integer found = starts.floorKey(epoch);
        Map.Entry<Integer, Batch> next = starts.higherEntry(epoch);
        long end = next == null ? logEndOffset : next.getValue().baseOffset();
        return new EpochEnd(found == null ? epoch : found, end);
    }

    public void truncatedTo(long endOffset) {
        while (!starts.isEmpty() && starts.lastEntry().getValue().baseOffset() >= endOffset) {
            starts.pollLastEntry();
        }
    }
}
