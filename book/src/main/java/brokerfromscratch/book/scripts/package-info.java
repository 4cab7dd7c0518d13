/**
 * The recordings' scripts, and the stages on which they run. {@code book/src/README.adoc} shows how to write one.
 *
 * <p>A stage is the simulation that a script gives to its {@code Recorder}:
 *
 * <pre>{@code
 *   Brokers                    a replicated partition
 *   OneBroker                  a single broker; see StableOffset
 *   Group                      consumers
 *   Hours                      windows
 *   Fleet                      two sites
 *   wanted -> nodes.scene()    the ...ByHand classes of labs 15, 17 and 18
 * }</pre>
 *
 * <p>A new kind of picture is a {@code Scene}, which draws itself as SVG; {@code player.js} only moves the parts that two
 * pictures share. The player and the scenes {@code Logs} and {@code Ballots} are in {@code labs/tools/stories}, because failed
 * checks and JShell use them, too. The others, such as {@code Cards}, {@code Timeline} and {@code FileBytes}, are in this
 * module's package {@code scenes}. Show who acts, not only the result: {@code Logs.with} adds cards for a producer or a
 * controller. After a change to the JavaScript, run {@code mvn verify -Pbook}, which lints it and checks its JSDoc types.
 */
package brokerfromscratch.book.scripts;
