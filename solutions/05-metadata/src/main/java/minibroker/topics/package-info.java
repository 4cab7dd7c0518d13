/**
 * The requests about topics, settings and the cluster, with one handler for each. The handlers that change something decide on
 * an image and propose records, see {@link minibroker.metadata}. The others only read the image.
 * {@link minibroker.topics.Configuration} finds the value of a setting.
 *
 * <p>Extension points: layer 28 has a {@code ReplicaPlacer} that knows racks, and layers 30 and 39 declare their group settings
 * as {@code GroupRules}.
 *
 * <p>Code in lower layers: layer 03 asks {@code LogDirectory.deletedTopics} before it renames a stray folder.
 */
package minibroker.topics;
