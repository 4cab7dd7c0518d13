package minibroker.simulator;

/** Shows a failed run as a page for the browser. The testkit has such a class, and {@link java.util.ServiceLoader} finds it. */
public interface RunPages {
    /**
     * Writes the page, and returns where it is.
     *
     * @param trace  the events of the run, as text
     * @param repeat the command that repeats the run
     */
    String write(long seed, Class<?> test, Trace trace, Throwable failure, String repeat);
}
