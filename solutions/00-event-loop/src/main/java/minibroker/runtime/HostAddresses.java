package minibroker.runtime;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses among the addresses of one host name. A name can stand for several servers, or for the IPv4 and the IPv6 address of
 * one. Callers connect again after a failure, and each such attempt gets the next address. Loop thread only.
 */
final class HostAddresses {
    private static final int MOST_REMEMBERED = 256;

    private final List<InetSocketAddress> failed = new ArrayList<>();       // the latest failure is the last one

    /** Returns the first address that has not failed, or else the one whose failure is the oldest. */
    InetSocketAddress choose(List<InetSocketAddress> addresses) {
        return addresses.stream().min(Comparator.comparingInt(failed::indexOf)).orElseThrow();
    }

    /** Reports that a connection to this address has ended without any response. */
    void failed(InetSocketAddress address) {
        failed.remove(address);
        failed.add(address);
        if (failed.size() > MOST_REMEMBERED) {
            failed.remove(0);
        }
    }
}
