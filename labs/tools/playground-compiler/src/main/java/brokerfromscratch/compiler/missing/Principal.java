package brokerfromscratch.compiler.missing;

/** A user. Without logins, every client is the anonymous one. */
public interface Principal {
    String getName();
}
