/**
 * Exactly-once processing for the engine of lab 24, and an application that needs it.
 *
 * <pre>
 *   Supervisor ─▶ Engine ─▶ ExactlyOnce ─▶ one transaction: output, changelog, offsets
 *   replaces it     ▲                                                  │
 *   when it fails   └────────────── CommittedChangelogs ◀──────────────┘
 * </pre>
 */
package ministreams.eos;
