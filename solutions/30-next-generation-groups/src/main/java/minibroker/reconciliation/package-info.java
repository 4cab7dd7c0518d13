/**
 * Layer 30, next-generation groups (KIP-848): the broker assigns the partitions, and moves each member towards its share with the
 * responses to its heartbeats. No request waits for another member.
 *
 * <pre>
 *   a member joins or leaves, a topic changes ──▶ group epoch + 1 ──▶ Assignor: a target for each member
 *                                                                                     │
 *   heartbeat: "epoch 5, I own 0 1 2" ──▶ Reconciler ◀────────────────────────────────┘
 *                                             └──▶ "epoch 5, keep 0 1"; after its next report, "epoch 6, own 0 1"
 *
 *   ConsumerGroupHeartbeatHandler ──▶ CoordinatedConsumerGroup ──▶ Admission, GroupChange ──▶ records
 *                                       timers        ▲                                          │
 *                                                ConsumerGroup ◀── replay ── __consumer_offsets ◀┘
 * </pre>
 *
 * <p>Begin with {@link minibroker.reconciliation.Reconciler}, then read {@link minibroker.reconciliation.GroupChange}. Offsets,
 * and the requests that list and delete groups, stay with layers 07 and 09; see {@link minibroker.group.Group}.
 * {@link minibroker.reconciliation.Migration} shows how a running group changes its protocol.
 *
 * <p>Code in lower layers: layer 05 handles the requests for group settings, and the handlers of layers 07, 09 and 21 accept any
 * {@code Group}.
 */
package minibroker.reconciliation;
