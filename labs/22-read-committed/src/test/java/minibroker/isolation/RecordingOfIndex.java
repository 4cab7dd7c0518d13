package minibroker.isolation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Takes the place of {@link TransactionIndex}, and records the offsets with which it is called. That class is final, so a class
 * loader gives this one its name. Both names have 16 letters, so nothing else in the class file moves.
 */
public final class RecordingOfIndex {
    private static final List<Long> OFFSETS = new ArrayList<>();            // each loader has its own

    private final Map<Long, Long> open = new HashMap<>();

    /** Restores a snapshot whose rows are producer id, first offset and marker offset. Returns the offsets of the calls. */
    static List<Long> offsetsOfRestore(long[][] rows) throws Throwable {
        var renamed = new Renaming().loadClass(TransactionIndex.class.getName());
        try {
            var offsets = (List<?>) renamed.getMethod("restore", long[][].class).invoke(null, (Object) rows);
            return offsets.stream().map(Long.class::cast).toList();
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Runs in the renamed class. */
    public static List<Long> restore(long[][] rows) {
        new IndexSnapshot(Stream.of(rows).map(row -> new TransactionRange(row[0], row[1], row[2])).toList()).restore();
        return OFFSETS;
    }

    public void appended(long producerId, long baseOffset) {
        OFFSETS.add(baseOffset);
        open.putIfAbsent(producerId, baseOffset);
    }

    public void ended(long producerId, long markerOffset, boolean isCommit) {
        OFFSETS.add(markerOffset);
        open.remove(producerId);
    }

    public long lastStableOffset(long highWatermark) {
        return open.values().stream().reduce(highWatermark, Math::min);
    }

    public List<TransactionRange> aborted(long from, long to) {
        return List.of();
    }

    public Map<Long, Long> open() {
        return open;
    }

    /** Loads the classes of this package once more. */
    private static final class Renaming extends ClassLoader {
        Renaming() {
            super(RecordingOfIndex.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            var loaded = findLoadedClass(name);
            return loaded != null ? loaded
                : name.startsWith("minibroker.isolation.") ? findClass(name) : super.loadClass(name, resolve);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            var file = name.replace("TransactionIndex", "RecordingOfIndex").replace('.', '/') + ".class";
            try (var in = getParent().getResourceAsStream(file)) {
                var bytes = new String(in.readAllBytes(), ISO_8859_1).replace("RecordingOfIndex", "TransactionIndex")
                    .getBytes(ISO_8859_1);
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
