package shipping.spring;

/** Says that a reading itself is at fault, so another attempt can't help. The reading becomes a dead letter. */
class BadReadingException extends RuntimeException {
    BadReadingException(String message) {
        super(message);
    }
}
