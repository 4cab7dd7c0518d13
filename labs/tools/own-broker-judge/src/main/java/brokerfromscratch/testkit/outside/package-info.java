/**
 * Judges a broker from outside, for labs 31 to 38. Nothing here knows a class of the program that it judges.
 *
 * <pre>
 *   StockClients, Ledger ─┐                     ┌─▶ JudgedNode 1
 *                         ├─▶ a Link for each ──┼─▶ JudgedNode 2     Brokers starts, kills and pauses them
 *   Caller ───────────────┘        │            └─▶ JudgedNode 3
 *                                  ▼
 *                    Wiretap ─▶ Transcript ─▶ ResponseValidator      finds the first wrong response
 * </pre>
 *
 * A Caller chooses each version from those that are Needed, and among the program's AdvertisedVersions.
 * The programs advertise the ports of the links, so each request and response is seen. A client that gets a wrong response often
 * just hangs. Therefore each wait of a check ends as soon as the validator has found one, or a program has ended.
 *
 * <p>A slow computer can cause an election that a half-built broker doesn't survive. A QuorumPoller per node reports to
 * Elections, and after such an election, Attempts repeats the check. It can also make the check's own client miss a timeout.
 * On one node, Stalls and MemberDelays measure that, with the same consequence.
 *
 * <p>The Examination of lab 38 plays schedules of Moves, each in a ScheduleRun. There, the clients are a Workload, and the
 * History judges in place of the validator. The nodes reach each other through the Network, which moves can cut.
 */
package brokerfromscratch.testkit.outside;
