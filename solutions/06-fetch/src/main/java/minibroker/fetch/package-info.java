/**
 * Layer 06: answers Fetch and ListOffsets. A Fetch that finds too little data waits for more.
 *
 * <pre>
 *   FetchHandler ──▶ PendingFetch ──▶ FetchReader ──▶ PartitionReader: as much of each partition as the client may read
 *                        │    ▲
 *                        │    └── too little data ──▶ Purgatory ──▶ try again when a partition has changed
 *                        ▼
 *                    FetchResponseBuilder: offsets, and SegmentSlices that the kernel copies to the socket
 * </pre>
 *
 * {@link minibroker.fetch.FetchRole} decides how far a client may read. Later layers use
 * {@link minibroker.fetch.FollowerProgress} to follow the progress of followers, and {@link minibroker.fetch.FetchAnnotator} to
 * add fields to responses.
 *
 * <p>Extension points: layer 13 tracks followers with {@code FollowerProgress}. With a {@code FetchAnnotator}, layer 14 adds
 * diverging epochs, layer 22 aborted transactions, and layer 28 a throttle with complete batches. With
 * {@code FetchHandler.pauseWith}, layer 27 delays the next request of a consumer whose Fetch had no room to wait.
 */
package minibroker.fetch;
