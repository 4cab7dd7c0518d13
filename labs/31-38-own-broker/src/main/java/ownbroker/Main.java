package ownbroker;

/** Your broker. The checks start this class with one argument: a file with settings, such as config/one.properties. */
public final class Main {
    public static void main(String[] arguments) throws Exception {
    }
}
