/**
 * Layer 28: the lines of the broker's log about leaders, in-sync replicas and assignments. No layer that decides such a change
 * logs it, because a decision may never be committed.
 *
 * <pre>
 *   image before ──┐
 *                  ├──▶ ChangeLog ──▶ PartitionChange: what differs, and why ──▶ a line each, or a sum for each reason
 *   image after ───┘
 * </pre>
 */
package minibroker.changes;
