/**
 * Layer 00: the event loop, and the interfaces through which a broker uses time, network and disk.
 *
 * <pre>
 *                       ┌───────────────────── one turn of EventLoop ─────────────────────┐
 *   other threads ────▶ │ mailbox ──▶ timers that are due ──▶ wait ──▶ received frames    │
 *      submit()         └────┬──────────────────┬──────────────┬───────────────┬──────────┘
 *                            │ Clock            │ Worker       │ Transport     │ Storage
 *   a real process      SystemClock      BackgroundWorker  SocketTransport  DirectoryStorage
 *   a simulated one     SimClock         SimWorker         SimTransport     SimDisk
 * </pre>
 *
 * <p>One thread runs the loop and owns all state of a broker, so the layers above need no locks. They do not use threads,
 * sockets, files, the system's clock or unseeded random numbers either: they get an {@link minibroker.runtime.Environment}.
 * Therefore the same broker can also run in {@link minibroker.simulator}, where one seed repeats every event.
 *
 * <p>Extension points: layer 27 uses {@code Environment.with} to log in to other nodes, and layer 39 uses
 * {@code Transport.Acceptor.onClosed} to end share sessions.
 */
package minibroker.runtime;
