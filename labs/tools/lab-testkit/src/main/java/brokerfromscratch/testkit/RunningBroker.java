package brokerfromscratch.testkit;

/** A broker in a separate process or in this JVM. After its end, it can be launched again. */
interface RunningBroker {
    /** Starts the broker. Call {@link #awaitReady} before using it. */
    void launch();

    /** Returns when the broker can answer clients. */
    void awaitReady();

    boolean isAlive();

    /** Ends the broker without a clean stop. Has no effect if it has ended. */
    void kill();

    /** Stops the broker cleanly. */
    void stop();

    /** Returns the last lines of its output. */
    String lastWords();
}
