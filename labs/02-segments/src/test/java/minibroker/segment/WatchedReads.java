package minibroker.segment;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import minibroker.runtime.Storage;
import minibroker.runtime.StorageFile;

/** Wraps a disk: counts the bytes that are read from log files, and can make reads and truncations fail. */
final class WatchedReads {
    private long failFrom = Long.MAX_VALUE;
    private boolean failsToTruncate;
    private IOException firstFailure;
    private int bytes;

    Storage of(Storage disk) {
        return between(Storage.class, (method, arguments) -> {
            var result = call(disk, method, arguments);
            return result instanceof StorageFile file && file.name().endsWith(SegmentNames.LOG) ? watched(file) : result;
        });
    }

    StorageFile watched(StorageFile file) {
        return between(StorageFile.class, (method, arguments) -> {
            if (method.getName().equals("read")) {
                watch((ByteBuffer) arguments[0], (long) arguments[1]);
            }
            if (failsToTruncate && method.getName().equals("truncate") && (long) arguments[0] < file.size()) {
                throw new IOException("the disk cannot truncate the file");
            }
            try {
                var result = call(file, method, arguments);
                return result == file ? watched(file) : result;
            } catch (IOException e) {
                firstFailure = firstFailure == null ? e : firstFailure;
                throw e;
            }
        });
    }

    private void watch(ByteBuffer into, long position) throws IOException {
        if (position + into.remaining() > failFrom) {
            throw new IOException("the disk cannot read byte " + failFrom);
        }
        bytes += into.remaining();
    }

    /** Makes every read fail that needs the byte at this position or a later one. */
    void failFrom(long position) {
        failFrom = position;
    }

    /** Makes every attempt fail to remove bytes from a file. */
    void failToTruncate() {
        failsToTruncate = true;
    }

    /** Returns the first exception of the wrapped disk itself, or null. */
    IOException firstFailure() {
        return firstFailure;
    }

    /** Something that uses a disk. */
    interface Action {
        void run() throws IOException;
    }

    /** Returns the IOException that the action throws, or null. */
    static IOException thrownBy(Action action) {
        try {
            action.run();
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    /** Returns a file of any size that uses no memory. A read that begins at one of these positions gets its header. */
    static StorageFile fileWith(Map<Long, ByteBuffer> headers, long size) {
        return between(StorageFile.class, (method, arguments) -> {
            if (!method.getName().equals("read")) {
                return Readings.LOG;                                // a ChunkReader only reads, and asks for the name
            }
            var into = (ByteBuffer) arguments[0];
            var length = (int) Math.max(0, Math.min(into.remaining(), size - (long) arguments[1]));
            var header = headers.getOrDefault((long) arguments[1], ByteBuffer.allocate(0));
            into.put(Arrays.copyOf(Readings.bytes(header), length));
            return length;
        });
    }

    /** Returns how many bytes were requested since the last call. */
    int bytesSinceLastAsked() {
        var asked = bytes;
        bytes = 0;
        return asked;
    }

    private interface Answer {
        Object to(Method method, Object[] arguments) throws Throwable;
    }

    private static <T> T between(Class<T> type, Answer answer) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
            (proxy, method, arguments) -> answer.to(method, arguments)));
    }

    private static Object call(Object real, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
