package brokerfromscratch.compiler.missing;

/** An IPv4 address, which may have a name. There is no DNS, so only addresses that are written as numbers can be found. */
public final class InetAddress {
    private final String name;                  // null if it has none
    private final String numbers;

    private InetAddress(String name, String numbers) {
        this.name = name;
        this.numbers = numbers;
    }

    public static InetAddress getByAddress(String name, byte[] bytes) {
        return new InetAddress(name, (bytes[0] & 0xff) + "." + (bytes[1] & 0xff) + "." + (bytes[2] & 0xff) + "."
            + (bytes[3] & 0xff));
    }

    public static InetAddress getByName(String host) throws UnknownHostException {
        var address = find(host);
        if (address == null) {
            throw new UnknownHostException(host);
        }
        return address;
    }

    public static InetAddress getLoopbackAddress() {
        return new InetAddress("localhost", "127.0.0.1");
    }

    /** Returns null for a name. */
    static InetAddress find(String host) {
        return host.matches("\\d+(\\.\\d+){3}") ? new InetAddress(null, host) : null;
    }

    public String getHostAddress() {
        return numbers;
    }

    public String getHostName() {
        return name == null ? numbers : name;
    }

    public boolean isAnyLocalAddress() {
        return numbers.equals("0.0.0.0");
    }

    public boolean isLoopbackAddress() {
        return numbers.startsWith("127.");
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof InetAddress address && numbers.equals(address.numbers);
    }

    @Override
    public int hashCode() {
        return numbers.hashCode();
    }

    @Override
    public String toString() {
        return (name == null ? "" : name) + "/" + numbers;
    }
}
