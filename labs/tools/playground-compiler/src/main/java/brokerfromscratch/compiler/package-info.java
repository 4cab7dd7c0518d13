/**
 * Compiles the playground to JavaScript with TeaVM. The input is the bytecode that runs on a JVM. Begin at {@code Compile}.
 * This is what TeaVM lacks, and where it is:
 *
 * <ul>
 *   <li>Classes of the JDK, SLF4J's factory, and {@code Random} and {@code SplittableRandom} with the JDK's numbers are in the
 *       package {@code missing}. {@code MissingClasses} lists them.
 *   <li>Methods of the JDK are in {@code missing.Methods}. {@code MissingMethods} adds them to TeaVM's classes.
 *   <li>{@code Corrections} has correct copies of a {@code ByteBuffer}, and a correct {@code Stream.distinct}.
 *   <li>{@code StoredRecords} provides reflection on the records of the metadata.
 *   <li>Logins, compression and compaction are nowhere: {@code LeftOut} makes their methods throw.
 * </ul>
 */
package brokerfromscratch.compiler;
