package workbook.twosites;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The connection of a ship to one site. Behind it are a producer, and a consumer on land that notes what has arrived. */
public interface Uplink {
    /**
     * Writes readings to {@link Reading#TOPIC} at this site, and waits until all of them are acknowledged.
     *
     * @throws IOException if they are not. The site may have stored none, some or all of them
     */
    void send(List<Reading> readings) throws IOException;

    /**
     * Returns those of the readings that this site has, whether from a ship or from the mirror.
     *
     * @throws IOException if the site does not respond
     */
    Set<Reading> has(List<Reading> readings) throws IOException;
}
