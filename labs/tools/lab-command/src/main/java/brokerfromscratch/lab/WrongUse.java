package brokerfromscratch.lab;

/**
 * Wrong input, for example a lab that does not exist. The exit code is 2. The message has one line and says what is possible.
 */
public final class WrongUse extends LabException {
    private static final long serialVersionUID = 1;

    public WrongUse(String message) {
        super(message);
    }

    /** Rejects a number that is no port. It is null if the option was not given. */
    public static void requirePort(String option, Integer port) {
        if (port != null && (port < 0 || port > 65_535)) {
            throw new WrongUse(option + " must be between 0 and 65535, but was " + port);
        }
    }
}
