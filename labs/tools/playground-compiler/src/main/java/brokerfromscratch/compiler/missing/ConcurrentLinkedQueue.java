package brokerfromscratch.compiler.missing;

import java.util.ArrayDeque;

/** A browser runs the brokers in one thread, so any queue is safe. */
public final class ConcurrentLinkedQueue<E> extends ArrayDeque<E> {}
