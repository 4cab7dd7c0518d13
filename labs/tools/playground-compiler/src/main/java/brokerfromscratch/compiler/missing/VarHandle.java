package brokerfromscratch.compiler.missing;

/** A field in Kafka's class {@code Utils} has this type. It has no methods, so code that uses it does not compile. */
public final class VarHandle {}
