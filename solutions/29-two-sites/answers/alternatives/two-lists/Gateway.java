package workbook.twosites;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Keeps two lists. A change puts all readings back into the first one, and sends them in the same upload. */
public final class Gateway {
    private final List<Uplink> sites;
    private final long patienceMs;
    private final List<Reading> unsent = new ArrayList<>();
    private final List<Reading> acknowledged = new ArrayList<>();
    private int inUse;
    private long changeAfterMs = Long.MAX_VALUE;

    public Gateway(Uplink first, Uplink second, long patienceMs) {
        this.sites = List.of(first, second);
        this.patienceMs = patienceMs;
    }

    public void add(Reading reading) {
        unsent.add(reading);
    }

    public void upload(long nowMs) {
        if (!send(nowMs) && nowMs > changeAfterMs) {
            inUse = 1 - inUse;
            changeAfterMs = Long.MAX_VALUE;
            unsent.addAll(0, acknowledged);
            acknowledged.clear();
            send(nowMs);
        }
        forgetCopied();
    }

    private boolean send(long nowMs) {
        try {
            sites.get(inUse).send(unsent);
        } catch (IOException e) {
            changeAfterMs = Math.min(changeAfterMs, nowMs + patienceMs);
            return false;
        }
        acknowledged.addAll(unsent);
        unsent.clear();
        changeAfterMs = Long.MAX_VALUE;
        return true;
    }

    private void forgetCopied() {
        try {
            acknowledged.removeAll(sites.get(1 - inUse).has(acknowledged));
        } catch (IOException e) {
            // the next upload asks again
        }
    }

    public List<Reading> kept() {
        var all = new ArrayList<>(acknowledged);
        all.addAll(unsent);
        return all;
    }
}
