package shipping;

/** The monitors that a test can start: {@link Monitor1}, {@link Monitor2}, {@link Monitor3}, and the {@link Monitor} to copy. */
enum Version { ONE, TWO, THREE, CORRECT }
