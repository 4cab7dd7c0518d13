package brokerfromscratch.compiler.missing;

import java.io.IOException;

/** Stored bytes are damaged. */
public final class StreamCorruptedException extends IOException {
    public StreamCorruptedException(String message) {
        super(message);
    }
}
