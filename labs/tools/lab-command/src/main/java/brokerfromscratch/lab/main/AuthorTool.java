package brokerfromscratch.lab.main;

import java.util.concurrent.Callable;

/**
 * A command of {@code lab author}. These commands are in labs/tools/lab-author, so that no learner has to build them. The
 * manifest of our jar names the jar of that module, and {@link java.util.ServiceLoader} finds them there.
 */
public interface AuthorTool extends Callable<Integer> {}
