/**
 * Layer 03: the log of a partition, which consists of segments, and the data directory that contains the logs.
 *
 * <pre>
 *                          append                 read up to …
 *                            │                     ▲
 *   PartitionLog             │    start ≤ last stable ≤ high watermark ≤ end      derived states: producers,
 *                            ▼                     │                              leader epochs, transactions
 *   LocalLog      | 0 ...... 119 | 120 ...... 259 | 260 ... 300 |
 *                   ▲ retention                     ▲ active: the only segment that grows;
 *                     removes here                    the worker forces it after it was closed
 *
 *   LogDirectory  .lock   meta.properties   three checkpoints   readings-0/   readings-1/   …
 * </pre>
 *
 * <p>Start with {@link minibroker.log.LogOffsets}, which explains the four offsets, and {@link minibroker.log.PartitionLog},
 * which has all operations of a log. Its segments are in a {@link minibroker.log.LocalLog}.
 * {@link minibroker.log.AppendBatches} validates batches before they are written. {@link minibroker.log.RollRule} and
 * {@link minibroker.log.Retention} decide when a segment is started and when it is removed.
 * {@link minibroker.log.LogReader} reads all records of a range, in several turns of the event loop.
 *
 * <p>Four classes handle crashes. {@link minibroker.log.RecoveryPoint} knows which records were forced to disk.
 * {@link minibroker.log.SegmentRecovery} checks all others when a log is opened. {@link minibroker.log.SegmentSwap} replaces
 * segments atomically. {@link minibroker.log.OffsetCheckpoint} stores offsets.
 *
 * <p>There are two guarantees. If the process is killed, no appended batch is lost. After a power loss, the log is a prefix of
 * what it was, and no shorter than its recovery point. It also has the same first offset, even if nothing had been forced,
 * because the names of all other segments are made durable before a segment is created or removed.
 *
 * <p>Later layers add {@link minibroker.log.DerivedState}, which is computed from the batch headers. The event-loop thread owns
 * everything. Kafka's counterparts are {@code UnifiedLog}, {@code LocalLog}, {@code LogLoader} and {@code LogManager}.
 *
 * <p>Later layers attach through these extension points:
 *
 * <ul>
 *   <li>{@code DerivedState} lets layers 14, 20, 21, 22 and 28 follow each append. With {@code StateSnapshots}, a startup reads
 *       only each log's last segment.
 *   <li>{@code AppendOrigin} lets coordinators, followers and the quorum append without the checks for clients.
 *   <li>{@code Logs} is implemented by {@code LogPlacement} in layer 28, for multiple directories.
 *   <li>{@code LogDirectory.replaceSegments} lets layer 11 swap in compacted segments.
 *   <li>{@code LogReader} lets journals and coordinators read a long log over several turns.
 * </ul>
 */
package minibroker.log;
