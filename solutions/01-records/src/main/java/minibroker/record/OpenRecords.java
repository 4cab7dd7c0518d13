package minibroker.record;

import java.util.Iterator;

/** The records of one batch, which can be iterated once. Closing them releases the codec's memory. */
public record OpenRecords(Iterator<Record> iterator, Runnable release) implements Iterable<Record>, AutoCloseable {
    @Override
    public void close() {
        release.run();
    }
}
