/**
 * Layer 20, idempotence: a producer that gets no response sends its batch again, but the log contains it only once.
 *
 * <pre>
 *   producer                         broker
 *      │── InitProducerId ─────────────▶│ InitProducerIdHandler ──▶ ProducerIds ──a block of 1000──▶ ClusterMetadata
 *      │◀──────────── id 7, epoch 0 ────│
 *      │── id 7, epoch 0, sequence 0 ──▶│ appended at 40    ┐
 *      │          (response lost) ✗─────│                   │ ProducerState is computed from the log:
 *      │── id 7, epoch 0, sequence 0 ──▶│ a duplicate of 40 │ the epoch and the last five batches of each producer
 *      │── id 7, epoch 0, sequence 9 ──▶│ a gap: rejected   ┘
 * </pre>
 *
 * <p>{@link minibroker.idempotence.ProducerBatches} contains the idea: what the broker answers to the next batch of a producer.
 *
 * <p>{@link minibroker.idempotence.ProducerLimit} bounds the memory of all logs together. It forgets the oldest producers
 * once they can't retry any more.
 *
 * <p>This layer needs no change in the layers below it: {@link minibroker.idempotence.ProducerState} is a
 * {@link minibroker.log.DerivedState}, and {@link minibroker.idempotence.InitProducerIdHandler} is one line in the request
 * table. KIP-98 describes what producers can rely on. The log remembers five batches because a producer has at most five
 * requests in flight.
 */
package minibroker.idempotence;
