package brokerfromscratch.incidents.play;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Night;
import java.io.IOException;

/** What an incident is a part of: a night on call, or nothing. */
interface Shift {
    Shift SINGLE = (repair, terminal) -> {};

    /** Is called after each green verdict. */
    void repaired(Night.Repair repair, Terminal terminal) throws IOException;

    /** Is called when the incident is ready for the reader. Returns the number of this attempt at it, from 1. */
    default int begun() throws IOException {
        return 1;
    }
}
