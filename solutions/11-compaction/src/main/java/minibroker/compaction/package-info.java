/**
 * Layer 11: topics with {@code cleanup.policy=compact}. Such a topic keeps the last record of each key, for as long as it exists.
 *
 * <pre>
 *   LogCleaner      which log next?          CleanableLog: how far is it compacted       CleanablePart: what may be compacted now
 *      │
 *   Compaction      its segments, in steps on the worker; then old segments are replaced by new ones
 *      │            SegmentGroups: which old ones together   CleanedSegments: where the new ones end
 *      │
 *   BatchCleaner    batches                  TransactionFilter: which records were aborted
 *      │                                     DeleteHorizon: how long tombstones stay     Compacted: and for other replicas
 *   Cleaner         records: the last of each key stays                    OffsetMap: where that is
 * </pre>
 *
 * <p>Begin with {@link minibroker.compaction.Cleaner}: it is the idea, the other classes carry it out.
 *
 * <p>Extension point: {@code CompactedReplicas} in layer 13 uses {@code LogCleaner.waitForReplicas}.
 */
package minibroker.compaction;
