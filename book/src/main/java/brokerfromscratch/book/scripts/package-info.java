/** The recordings' scripts, and the stages on which they run. {@code book/src/README.adoc} shows how to write one. */
package brokerfromscratch.book.scripts;
