package brokerfromscratch.lab.slips;

/**
 * A word, a literal or a symbol of Java source.
 *
 * @param word     what is compared, which isn't always what was typed
 * @param variable identifies the local variable that this token names, or is {@link #NOT_LOCAL}
 * @param offset   its position in the file's text
 */
record Token(String word, int variable, Source source, int offset) {
    static final int NOT_LOCAL = -1;

    boolean isLocal() {
        return variable != NOT_LOCAL;
    }

    boolean is(String other) {
        return word.equals(other);
    }

    Token as(String other) {
        return new Token(other, variable, source, offset);
    }

    /** Returns the same text for all local variables, and the word for other tokens. */
    String shape() {
        return isLocal() ? "$" : word;
    }

    boolean matches(Token other) {
        return is(other.word) && isLocal() == other.isLocal();
    }

    int end() {
        return offset + word.length();
    }

    int lineNumber() {
        return 1 + (int) source.text().chars().limit(offset).filter(each -> each == '\n').count();
    }

    int column() {
        return offset - source.text().lastIndexOf('\n', offset) - 1;
    }

    String line() {
        return source.text().substring(offset - column()).lines().findFirst().orElse("");
    }

    String place() {
        return source.name() + ":" + lineNumber();
    }
}
