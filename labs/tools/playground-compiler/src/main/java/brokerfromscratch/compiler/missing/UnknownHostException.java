package brokerfromscratch.compiler.missing;

import java.io.IOException;

/** A host has no address. */
public final class UnknownHostException extends IOException {
    public UnknownHostException(String host) {
        super(host);
    }
}
