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
 */
package minibroker.metadata;
