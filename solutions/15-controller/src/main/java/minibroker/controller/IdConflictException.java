package minibroker.controller;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Ends a broker whose id belongs to another process or to another data directory. */
public final class IdConflictException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    /** @param why the cause, and what to do about it */
    public IdConflictException(int brokerId, String why) {
        super("this broker cannot use the id " + brokerId, new IOException(why));
    }

    /** Returns the exception for an id that a running process has. {@code evidence} says how that is known. */
    public static IdConflictException inUse(int brokerId, String evidence) {
        return new IdConflictException(brokerId,
                evidence + ". Give each broker a node.id (or broker.id) and a data directory of its own");
    }
}
