package brokerfromscratch.lab.marks;

/**
 * A part of the finished code that belongs to a step. The starter does not have it.
 *
 * @param step      its number
 * @param file      the path below {@code src/main/java}, with slashes: {@code minibroker/segment/Segment.java}
 * @param member    the method that ends with this region; null if it contains complete members, or lines of a manifest
 * @param todo      the text in the starter; null if the region contains complete members
 * @param firstLine in the finished file, from 1, without the mark
 * @param lastLine  inclusive, without the mark
 * @param text      these lines without the book's tags
 */
public record LessonRegion(int step, String file, String member, String todo, int firstLine, int lastLine, String text) {

    /** True if it contains complete members, which the starter does not have. Otherwise it is the end of a method's body. */
    public boolean isWholeMembers() {
        return todo == null;
    }
}
