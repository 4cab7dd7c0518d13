package brokerfromscratch.brokers;

import java.util.List;

/**
 * Stops the brokers when this JVM ends, also after a failure or Ctrl-C. If it is killed with SIGKILL, those that are not paused
 * continue to run.
 */
public final class BrokerCleanup {
    private final List<Broker> brokers;
    private final Thread hook;

    private BrokerCleanup(List<Broker> brokers) {
        this.brokers = brokers;
        this.hook = new Thread(() -> stop(brokers), "ending");
    }

    public static BrokerCleanup stopping(Broker broker) {
        return stopping(List.of(broker));
    }

    /** The same for several brokers, which stop together. */
    public static BrokerCleanup stopping(List<Broker> brokers) {
        var ending = new BrokerCleanup(brokers);
        Runtime.getRuntime().addShutdownHook(ending.hook);
        return ending;
    }

    /** Ends this JVM when its parent ends. If the lab command is killed, nobody else would stop the brokers. */
    public static void exitWithParent() {
        ProcessHandle.current().parent().ifPresent(parent -> parent.onExit().thenRun(() -> System.exit(1)));
    }

    /** Lets the brokers continue to run after this JVM. */
    public void cancel() {
        Runtime.getRuntime().removeShutdownHook(hook);
    }

    /** Stops the brokers now. */
    public void now() {
        stop(brokers);
        cancel();
    }

    /** Stops these brokers together. They cannot be started again. */
    static void stop(List<Broker> brokers) {
        brokers.forEach(Broker::requestStopForGood);
        brokers.forEach(Broker::stopForGood);
    }
}
