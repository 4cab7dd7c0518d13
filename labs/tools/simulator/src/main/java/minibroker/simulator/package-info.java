/**
 * A simulated environment for brokers, with the interfaces of {@code minibroker.runtime}. One seed determines everything in
 * it.
 *
 * <pre>
 *   Simulation    virtual time, one queue of events
 *     SimNode     a machine; its SimDisk survives crashes
 *       SimProcess  one process: EventLoop, SimTransport, SimWorker; ends with kill() and losePower()
 *     SimNetwork  delays packets, cuts and heals lines, breaks connections
 *     Trace       every event as a line, all lines as one hash
 * </pre>
 *
 * <p>Rare faults of real systems are frequent here: sockets fill up in the middle of a frame, the bytes of a frame are
 * overwritten as soon as the handler resumes, an unforced file may vanish, and a process may die between two writes of one
 * turn. So a few hundred seeds find bugs that would show only after a long time in production.
 *
 * <p>Nothing here may depend on the iteration order of a HashMap, on an identity hash, or on a real clock.
 */
package minibroker.simulator;
