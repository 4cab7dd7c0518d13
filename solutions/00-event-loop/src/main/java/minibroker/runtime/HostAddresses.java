package minibroker.runtime;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses among the addresses of one host name. A name can stand for several servers, or for the IPv4 and the IPv6 address of
 * one. Callers connect again after a failure, and each such attempt begins with the next address. Loop thread only.
 */
final class HostAddresses {
    private static final int MOST_REMEMBERED = 256;

    private final List<InetSocketAddress> failed = new ArrayList<>();       // the latest failure is the last one

    /** Returns first the addresses that have not failed, and then the others, beginning with the oldest failure. */
    List<InetSocketAddress> inOrder(List<InetSocketAddress> addresses) {
        return addresses.stream().sorted(Comparator.comparingInt(failed::indexOf)).toList();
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
