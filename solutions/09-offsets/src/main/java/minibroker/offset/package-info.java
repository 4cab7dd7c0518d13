/**
 * Layer 09, offsets: a group remembers how far it has read, and who its members are, whatever happens to its coordinator.
 *
 * <pre>
 *   OffsetsHandler ─────▶ OffsetCoordinator ─────▶ CommittedOffsets, StoredGroups
 *   groups of layer 07 ─▶        │                        ▲ replay: the only way in which they change
 *                                ▼ records                │
 *                          CoordinatorLog ────────────────┘
 *                                │ append, read
 *                                ▼
 *                        __consumer_offsets, one of its partitions for each group
 * </pre>
 *
 * <p>{@link minibroker.offset.CoordinatorLog} does not know what it stores: other coordinators can use it, too.
 * {@link minibroker.offset.ProvenCoordinatorHandler} keeps a coordinator that was replaced from misleading its clients.
 *
 * <p>Extension point: with a {@code CoordinatorLog.State}, layers 21, 30 and 39 load, append, replay and fail over in the same
 * way as this one.
 */
package minibroker.offset;
