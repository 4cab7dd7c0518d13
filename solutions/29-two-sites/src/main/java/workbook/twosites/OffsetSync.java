package workbook.twosites;

/**
 * A note of the mirror: one record has these two offsets. The number of its partition is the same at both sites.
 *
 * @param site             where the ship has written the record
 * @param upstreamOffset   in {@code readings} at that site
 * @param downstreamOffset in the copy at the other site
 */
public record OffsetSync(String site, int partition, long upstreamOffset, long downstreamOffset) {
    /** Returns the same note with the two offsets exchanged, for the way from the copy to the original. */
    public OffsetSync reversed() {
        return new OffsetSync(site, partition, downstreamOffset, upstreamOffset);
    }
}
