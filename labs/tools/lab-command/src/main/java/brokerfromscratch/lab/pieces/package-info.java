/**
 * Our small broker at each point of labs 31 to 38. Its finished source has no marks. Instead, the files in its folder
 * {@code pieces} say which lines each listing of the book adds, and what they replace. Undoing these pieces, the last one first,
 * gives every earlier program, down to the empty {@code main}.
 *
 * <p>The book compiles this package, too, so it uses only the JDK and SnakeYAML.
 */
package brokerfromscratch.lab.pieces;
