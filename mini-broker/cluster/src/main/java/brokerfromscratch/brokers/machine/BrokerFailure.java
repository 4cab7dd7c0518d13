package brokerfromscratch.brokers.machine;

/** A broker cannot be started, or does not become ready. The message says why, with the end of the broker's log. */
public final class BrokerFailure extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public BrokerFailure(String message) {
        super(message);
    }
}
