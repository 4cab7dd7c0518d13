package minibroker.transaction;

import org.apache.kafka.common.protocol.Errors;

/**
 * What the coordinator does about a request: it stores {@code next}, and answers when that is committed.
 *
 * @param next  the transaction after the request; the same as before if the request changes nothing
 * @param error the answer. With {@code CONCURRENT_TRANSACTIONS}, the request is decided again when the markers are written
 */
public record Decision(Transaction next, Errors error) {}
