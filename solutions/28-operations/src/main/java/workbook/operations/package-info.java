/**
 * Lab 28: the arithmetic of somebody who runs a cluster. These classes are no part of the broker, and use no other package.
 *
 * <pre>
 *   before it runs    Workload ──▶ Sizing      partitions, disks, network, the producer's buffer
 *   while it runs     Trip ──────▶ Latency     how long records take from producer to consumer
 *                     Offsets ───▶ LagAlarm    whether a consumer group needs help
 * </pre>
 */
package workbook.operations;
