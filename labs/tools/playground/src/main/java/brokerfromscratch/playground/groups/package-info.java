/**
 * The board with keys, partitions and a consumer group.
 *
 * <pre>
 *   GroupBoard ──Move──▶ Group ──▶ PollLoop ──▶ Membership, Topic, Coordinator ──requests──▶ one complete broker
 *       │ ◀──GroupScene────┘          └──▶ Journal of Events
 *       ├─▶ GroupNews                     what has happened in this second
 *       ├─▶ DeliveryGoals, OrderGoal, ... is the goal reached, and why or why not?
 *       └─▶ GroupPicture, GroupControls   what the reader sees, and can click
 * </pre>
 *
 * <p>The broker and the requests are real. The consumers are a model, because Kafka's need threads and the system's clock.
 * Begin at {@code PollLoop}.
 */
package brokerfromscratch.playground.groups;
