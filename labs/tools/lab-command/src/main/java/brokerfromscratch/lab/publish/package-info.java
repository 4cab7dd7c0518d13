/**
 * Writes a learner's work as a folder that can be published: {@code lab hand-in --publish}. Begin at {@link
 * brokerfromscratch.lab.publish.Portfolio}. Each claim in that folder comes from a run on a copy of the sources in it. The saved
 * progress decides only which lab of the small broker is checked, and adds where the finished code was used.
 */
package brokerfromscratch.lab.publish;
