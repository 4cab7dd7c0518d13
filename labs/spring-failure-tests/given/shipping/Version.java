package shipping;

/** The listeners that a test can start: {@link Listener1}, {@link Listener2}, {@link Listener3} and {@link CorrectListener}. */
enum Version { ONE, TWO, THREE, CORRECT }
