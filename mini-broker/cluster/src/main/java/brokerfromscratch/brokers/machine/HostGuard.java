package brokerfromscratch.brokers.machine;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Protects a web server on the loopback interface from other sites that are open in the same browser. Their requests have their
 * Origin, or their Host if they have pointed their own name at 127.0.0.1.
 */
public final class HostGuard {
    public static final String REFUSAL = "This server answers only its own pages, at 127.0.0.1 or localhost. If you forward it "
        + "under another name, start it with that name in the environment variable LAB_ALLOWED_HOSTS.";
    private static final List<String> LOOPBACK = List.of("127.0.0.1", "localhost", "[::1]");

    private final List<String> forwarded;

    /** @param forwarded names or URLs under which the user reaches the server, with commas between them */
    HostGuard(String forwarded) {
        this.forwarded = Stream.of(forwarded.split(",")).map(HostGuard::authority).filter(name -> !name.isEmpty()).toList();
    }

    public static HostGuard ofEnvironment() {
        return new HostGuard(System.getenv().getOrDefault("LAB_ALLOWED_HOSTS", ""));
    }

    /** A missing header is null. A proxy may replace the Host with localhost, and leave the forwarded name in the Origin. */
    public boolean allows(String host, String origin) {
        return host != null && isOwn(host.toLowerCase(Locale.ROOT))
            && (origin == null || authority(origin).equalsIgnoreCase(host) || forwarded.contains(authority(origin)));
    }

    /** The port can be any, so that a forwarded port works. */
    private boolean isOwn(String host) {
        var name = host.replaceFirst(":\\d+$", "");
        return LOOPBACK.contains(name) || forwarded.contains(name) || forwarded.contains(host);
    }

    private static String authority(String url) {
        return url.strip().toLowerCase(Locale.ROOT).replaceAll("^https?://|/.*", "");
    }
}
