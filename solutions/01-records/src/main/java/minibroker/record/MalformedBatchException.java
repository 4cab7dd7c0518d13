package minibroker.record;

import java.util.Objects;
import java.util.stream.Stream;
import org.xerial.snappy.SnappyError;
import org.xerial.snappy.SnappyErrorCode;

/**
 * Thrown if the records of a batch cannot be decoded: a length is wrong, a varint does not end, or a codec cannot decompress
 * its block. A correct CRC does not rule this out, because a producer may compute it over invalid records. Code that decodes
 * records for a client catches this exception and answers with an {@code Errors} value.
 */
public final class MalformedBatchException extends IllegalArgumentException {
    public MalformedBatchException(String message) {
        super(message);
    }

    public MalformedBatchException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns true if the batch may be valid, but reading all of it would hold up other clients. */
    public boolean isTooLarge() {
        return causes().anyMatch(DecompressedRecords.LimitExceeded.class::isInstance);
    }

    /** Returns true if the batch may be valid, but the native library of its codec can't be loaded. */
    public boolean lacksLibrary() {
        return causes().anyMatch(cause -> cause instanceof LinkageError
                || cause instanceof SnappyError error && error.errorCode == SnappyErrorCode.FAILED_TO_LOAD_NATIVE_LIBRARY);
    }

    private Stream<Throwable> causes() {
        return Stream.iterate(getCause(), Objects::nonNull, Throwable::getCause);
    }
}
