/**
 * Several data directories ({@code log.dirs}), usually one on each disk, so that a disk that fails takes only its own replicas
 * offline.
 *
 * <pre>
 *   log.dirs ──▶ DirectorySurvey ──▶ DataDirectories ──▶ LogPlacement ──▶ OfflineReport ──▶ metadata: others lead
 *                which one is the    online, missing,    which replica    which replicas
 *                main directory?     or new?             is where?        are offline?
 *                       ▲                   ▲
 *                 DirectoryList        WriteProbe, and the FolderWatch of layer 03
 * </pre>
 *
 * <p>The <b>main directory</b> has the broker's identity and its metadata log, so the broker does not run without it.
 *
 * <p><b>Invariant:</b> a log that may exist in an offline directory is not created in another one. An empty replica that counts
 * as in sync could become the leader, and then the followers would remove their records, too. Only an administrator can say that
 * a directory is lost for good, and its replicas then leave the in-sync replicas before they begin again.
 *
 * <p>{@link minibroker.directories.CutRecords} keeps what a recovery removes from a log, in a folder of the same directory.
 *
 * <p>Kafka: {@code LogManager} and {@code LogDirFailureChannel}; KIP-112, KIP-113 and KIP-858.
 *
 * <p>Code in lower layers: layer 05 stores the replicas of failed directories ({@code OfflineReplicas}), and layers 13 and 15
 * skip them.
 */
package minibroker.directories;
