package brokerfromscratch.lab;

/**
 * Wrong input, for example a lab that does not exist. The exit code is 2. The message has one line and says what is possible.
 */
public final class WrongUse extends LabException {
    private static final long serialVersionUID = 1;

    public WrongUse(String message) {
        super(message);
    }
}
