package minibroker.log;

import java.io.IOException;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import minibroker.runtime.Storage;

/** The file that shows that the last run has forced all logs of a data directory. Kafka: {@code CleanShutdownFileHandler}. */
final class CleanShutdown {
    static final long NO_EPOCH = -1;

    private static final String FILE = ".kafka_cleanshutdown";
    private static final String TEXT = "{\"version\":0,\"brokerEpoch\":%d}";
    private static final Pattern BROKER_EPOCH = Pattern.compile("\"brokerEpoch\":(\\d{1,18})");

    private CleanShutdown() {}

    /** Deletes the file, and returns its broker epoch, which may be {@link #NO_EPOCH}; empty if there was no file. */
    static OptionalLong remove(Storage storage) throws IOException {
        if (!storage.exists(FILE)) {
            return OptionalLong.empty();
        }
        var file = new AtomicFile(storage, FILE);
        var epoch = BROKER_EPOCH.matcher(file.read().orElseThrow());
        file.delete();                           // forced, so it cannot reappear if this run loses power
        return OptionalLong.of(epoch.find() ? Long.parseLong(epoch.group(1)) : NO_EPOCH);
    }

    static void write(Storage storage, long brokerEpoch) throws IOException {
        new AtomicFile(storage, FILE).replace(String.format(Locale.ROOT, TEXT, brokerEpoch));
    }
}
