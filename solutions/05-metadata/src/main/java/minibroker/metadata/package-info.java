/**
 * The state of the cluster that all brokers share, and how it changes. A request handler never writes this state. It decides
 * on an image of the cluster and proposes records. The journal commits them, and every broker applies them to its image.
 *
 * <pre>
 *   CreateTopics …  ──decide(image)──▶ ClusterMetadata ──propose──▶ MetadataJournal          (one broker: LocalJournal)
 *                                            ▲                            │
 *   Metadata, DescribeConfigs … ◀── image ───┤◀───────committed───────────┘
 *                                            │
 *                                            └──▶ PartitionListener: leading, following, gone
 *                                                 ConfigListener:    a setting has changed
 * </pre>
 *
 * <p>A broker's image can be a moment behind. So an admin request first waits at the {@link minibroker.metadata.ReadBarrier}.
 *
 * <p>A later layer adds its own kinds of {@link minibroker.metadata.MetadataRecord} without a change here, for example
 * {@code ProducerIdsRecord} in layer 20. Labs 15 to 18 replace the journal by a controller and a quorum.
 *
 * <p>Later layers attach through these extension points:
 *
 * <ul>
 *   <li>{@code MetadataJournal} is a {@code LocalJournal} on a single broker, a {@code ZooKeeperJournal} in layer 16, and a
 *       {@code QuorumJournal} in layer 18.
 *   <li>{@code MetadataRecord} and {@code MetadataImage.withPart} let layers 20, 27 and 28 add metadata. They register their
 *       records in {@code MetadataRecords}.
 *   <li>{@code PartitionListener} is for everything that reacts when this broker gains or loses a partition.
 * </ul>
 */
package minibroker.metadata;
