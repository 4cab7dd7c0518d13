package brokerfromscratch.lab.pieces;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A method whose body the reader writes. All lines are indented as in the file.
 *
 * @param signature   up to the opening brace
 * @param alternative another correct body, which proves that the rest of the program doesn't depend on ours
 * @param test        the simple name of the class with its quick tests
 * @param typed       what the reader types for this task in a command, as in {@code lab start validate}
 * @param earnsPoints false if hand-ins and marks leave this task out
 */
public record Task(List<String> signature, List<String> body, List<String> alternative, String test, String typed,
        boolean earnsPoints) {
    /** The start of the message that a stub throws. The method's name follows. */
    public static final String YOUR_TURN = "Your turn: ";

    /** The start of a stub's comment. The name of its test follows. */
    public static final String TODO = "// TODO: write this method. Its test is ";

    private static final int BODY_INDENT = 8;
    private static final String END = "    }";

    /**
     * Makes the task of a piece.
     *
     * @param added the piece's lines, which must be one method with its comment
     * @param typed empty for the method's name
     */
    static Task of(List<String> added, String alternative, String test, String typed, boolean earnsPoints) {
        var method = String.join("\n", added).stripTrailing().lines().dropWhile(line -> line.matches("\\s*([/*@].*)?")).toList();
        var bodyStart = 1 + (int) method.stream().takeWhile(line -> !line.endsWith("{")).count();
        if (method.indexOf(END) != method.size() - 1 || bodyStart >= method.size() || !method.get(0).matches("[^=]+\\(.*")) {
            throw new IllegalArgumentException("a task must add exactly one method");
        }
        if (alternative.isBlank()) {
            throw new IllegalArgumentException("a task needs a second correct answer, in `alternative`");
        }
        if (test.isBlank()) {
            throw new IllegalArgumentException("a task needs the class of its quick tests, in `test`");
        }
        return new Task(method.subList(0, bodyStart), method.subList(bodyStart, method.size() - 1), bodyOf(alternative), test,
            typed.isEmpty() ? nameIn(method) : typed, earnsPoints);
    }

    Task withBody(List<String> other) {
        return new Task(signature, other, alternative, test, typed, earnsPoints);
    }

    /** Indents some statements as the body of a method. */
    public static List<String> bodyOf(String statements) {
        return statements.indent(BODY_INDENT).lines().map(String::stripTrailing).toList();
    }

    /** Returns the method's name. */
    public String method() {
        return nameIn(signature);
    }

    private static String nameIn(List<String> method) {
        return method.getFirst().replaceFirst(".*?(\\w+)\\(.*", "$1");
    }

    /** Returns the body that the reader starts with. An IDE lists its comment, and can't find the test in any other way. */
    public List<String> stub() {
        return bodyOf(TODO + test + ".\n"
            + "throw new UnsupportedOperationException(\"" + YOUR_TURN + method() + "\");");
    }

    /** Returns true if some code still throws this task's stub, whatever else it does. A stub in a comment doesn't count. */
    public boolean isOpenIn(String code) {
        var message = '"' + YOUR_TURN + method() + '"';
        return code.contains(message) && Token.wordsOf(Token.allIn(code)).contains(message);
    }

    /** Returns a file of ours with the stub in place of our answer. The imports stay, because the reader may need them. */
    public String withStubIn(String file) {
        var head = String.join("\n", signature) + "\n";
        return file.replace(head + String.join("\n", body), head + String.join("\n", stub()));
    }

    /** Returns the index of the body's first line, or -1 if the code doesn't contain this method unchanged. */
    int bodyIn(List<String> code) {
        var start = Collections.indexOfSubList(code, Stream.of(signature, body, List.of(END)).flatMap(List::stream).toList());
        return start < 0 ? -1 : start + signature.size();
    }
}
