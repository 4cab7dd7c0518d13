/**
 * Layer 07, groups: consumers that share the partitions of their topics, and share them anew when one of them comes or goes.
 *
 * <pre>
 *   consumer                                  coordinator
 *      │── FindCoordinator ────────────────────▶│  FindCoordinatorHandler: who leads the partition that stores the group?
 *      │── JoinGroup: "I can assign by range" ─▶│ ┐
 *      │◀─ generation 5, you are the leader ────│ │ MembershipHandler ──▶ CoordinatedGroup ──▶ TimedGroup ──▶ ClassicGroup
 *      │── SyncGroup: who gets which partition ▶│ │                       ids, timers,         sessions,      who belongs to it,
 *      │◀─ your partitions ─────────────────────│ │                       waiting requests     protocols      which generation
 *      │── Heartbeat, every three seconds ─────▶│ ┘
 * </pre>
 *
 * <p>Begin with {@link minibroker.group.ClassicGroup}, the state machine. The broker never looks at topics or partitions here:
 * one member, the leader, assigns them. What must survive a restart goes to a {@link minibroker.group.GroupStore}, which is
 * layer 09. Requests about offsets, and those of tools, see a group of any kind as a {@link minibroker.group.Group}.
 *
 * <p>Extension points: layer 09 implements {@code GroupStore}, layers 30 and 39 add new kinds of {@code Group}, and layer 21 adds
 * its coordinators to {@code FindCoordinatorHandler}.
 */
package minibroker.group;
