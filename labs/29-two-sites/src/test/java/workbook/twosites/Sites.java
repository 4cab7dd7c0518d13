package workbook.twosites;

import java.io.IOException;
import java.util.List;

/** Two running clusters, east and west, with the topic {@code readings} and a mirror in each direction. */
interface Sites {
    String address(String site);

    /** Does what has no thread of its own. Call it often. */
    void work() throws Exception;

    /** Returns the syncs of both directions that are known so far. */
    List<OffsetSync> syncs();

    /** Stops the mirror in both directions. Ships still reach both sites. */
    void cutLink();

    void killEast() throws InterruptedException;

    /** Starts east on its old disks, and repairs the link. */
    void bringBackEast() throws IOException;
}
