/**
 * The playground: three complete brokers, a producer and a consumer in virtual time, and a reader who tries to break them.
 *
 * <pre>
 *   Address ──Moves──▶ Game ──▶ Cluster: Machines, Producer, Reader, Auditor, Losses
 *                       │ ◀──ClusterScene──┘          after each event of the simulation
 *                       ├─▶ Narrator                  a sentence if two scenes differ, and then time stops
 *                       ├─▶ Challenge                 is the goal reached?
 *                       ▼
 *                     Answer ──JSON──▶ playground.js
 * </pre>
 *
 * <p>Only the brokers decide what happens; this package watches and describes it. Begin at {@link
 * brokerfromscratch.playground.Playground}. The code is also compiled to JavaScript, so it uses no reflection, threads or files,
 * and nothing depends on the order of a hash map.
 */
package brokerfromscratch.playground;
