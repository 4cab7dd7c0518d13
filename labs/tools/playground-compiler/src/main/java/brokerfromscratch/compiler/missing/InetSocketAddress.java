package brokerfromscratch.compiler.missing;

/** A host and a port. An unresolved one has only the name of its host, and never equals a resolved one. */
public final class InetSocketAddress {
    private final String host;
    private final InetAddress address;          // null if it is unresolved
    private final int port;

    public InetSocketAddress(InetAddress address, int port) {
        this(address.getHostName(), address, port);
    }

    public InetSocketAddress(String host, int port) {
        this(host, InetAddress.find(host), port);
    }

    private InetSocketAddress(String host, InetAddress address, int port) {
        this.host = host;
        this.address = address;
        this.port = port;
    }

    public static InetSocketAddress createUnresolved(String host, int port) {
        return new InetSocketAddress(host, null, port);
    }

    public InetAddress getAddress() {
        return address;
    }

    public String getHostString() {
        return host;
    }

    public int getPort() {
        return port;
    }

    public boolean isUnresolved() {
        return address == null;
    }

    private Object addressOrName() {
        return isUnresolved() ? host : address;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof InetSocketAddress that && port == that.port && addressOrName().equals(that.addressOrName());
    }

    @Override
    public int hashCode() {
        return addressOrName().hashCode() + port;
    }

    @Override
    public String toString() {
        return (isUnresolved() ? host + "/<unresolved>" : address) + ":" + port;
    }
}
