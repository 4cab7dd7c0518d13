package workbook.operations;

import java.time.Duration;

/**
 * What one topic has to carry. Its records are spread evenly over its partitions.
 *
 * @param recordsPerSecond  from all producers together
 * @param bytesPerRecord    as stored: with its key, and its share of the batch's header
 * @param retention         how long a record must be kept
 * @param groups            the consumer groups; each reads all records
 * @param consumerPerSecond the most records that one consumer can process in a second
 */
public record Workload(int recordsPerSecond, int bytesPerRecord, Duration retention, int groups, int consumerPerSecond) {}
