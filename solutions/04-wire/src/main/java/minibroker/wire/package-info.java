/**
 * Layer 04: Kafka's protocol. It parses requests, calls their handlers, and encodes the responses.
 *
 * <pre>
 *   Transport ──frame──▶ ClientConnection ──ApiContext, request──▶ ApiHandler (from the RequestTable)
 *                                                                       │
 *   Transport ◀──frame── ResponseFrame ◀────────response───────── Responder
 * </pre>
 *
 * Brokers send requests to each other with {@link minibroker.wire.PeerClient}.
 *
 * <p>To add an API, write an {@link minibroker.wire.ApiHandler} and add a line to mini-broker's table; the broker advertises it
 * then. kafka-clients parses and encodes the bodies: it contains code for every version of every message, generated from the
 * schemas that Kafka's broker uses.
 *
 * <p>Extension points: later layers put their handlers into the {@code RequestTable}, and send requests to other brokers with a
 * {@code PeerClient}.
 */
package minibroker.wire;
