/**
 * A small Kafka Streams on a plain consumer and producer. It is a library for clients, not a layer of the broker.
 *
 * <pre>
 *   consumer ─▶ Engine ─▶ Task: Node ─▶ Node ─▶ Node ─▶ Delivery ─▶ output, changelog, offsets
 *                         one for each           │         ▲
 *                         partition            Store ──────┘
 *                                                ▲
 *                                            Changelogs
 * </pre>
 *
 * <p>Keys and values are strings. There are no windows and no joins. One thread makes all calls.
 */
package ministreams;
