package workbook.schemas;

/** A request that the registry does not carry out. The message is for the client. */
public final class Refusal extends RuntimeException {
    /** The error codes of the REST interface. The first three digits are the HTTP status. */
    public enum Code {
        FORBIDDEN(403), NOT_FOUND(404), INCOMPATIBLE(409), UNSUPPORTED_MEDIA_TYPE(415), UNPROCESSABLE(422),
        SUBJECT_NOT_FOUND(40401), VERSION_NOT_FOUND(40402), SCHEMA_NOT_FOUND(40403),
        SUBJECT_DELETED(40404), SUBJECT_NOT_DELETED(40405), VERSION_DELETED(40406), VERSION_NOT_DELETED(40407), NO_LEVEL(40408),
        INVALID_SCHEMA(42201), INVALID_VERSION(42202), INVALID_LEVEL(42203), NOT_PERMITTED(42205), REFERENCE_EXISTS(42206),
        INVALID_SUBJECT(42208), SCHEMA_TOO_LARGE(42209), STORE_FAILED(50001);

        private final int number;

        Code(int number) {
            this.number = number;
        }

        public Refusal because(String format, Object... arguments) {
            return new Refusal(number, format.formatted(arguments));
        }
    }

    private final int code;

    private Refusal(int code, String message) {
        super(message);
        this.code = code;
    }

    public int code() {
        return code;
    }

    public int httpStatus() {
        return code < 1000 ? code : code / 100;
    }
}
