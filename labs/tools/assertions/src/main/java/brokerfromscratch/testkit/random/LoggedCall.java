package brokerfromscratch.testkit.random;

import java.util.ArrayList;
import java.util.List;

/** A call that has reached a class of the learner, or another line between such calls. */
final class LoggedCall {
    private static final int WIDTH = 104;

    private final String method;                        // empty for another line
    private final String head;
    private final List<String> arguments;
    private final boolean isWritten;
    private final int depth;
    private String variable = "";
    private String result = "";

    /**
     * @param head      what stands before the arguments
     * @param isWritten the learner writes this method in this step
     * @param depth     the number of shown calls that it is inside of
     */
    LoggedCall(String method, String head, List<String> arguments, boolean isWritten, int depth) {
        this.method = method;
        this.head = head;
        this.arguments = arguments;
        this.isWritten = isWritten;
        this.depth = depth;
    }

    static LoggedCall line(String text, int depth) {
        return new LoggedCall("", text, List.of(), false, depth);
    }

    void returned(String value) {
        if (method.equals("<init>")) {
            variable = value + " = ";
        } else {
            result = "returns " + value;
        }
    }

    void threw(String exception) {
        result = "throws " + exception;
    }

    String method() {
        return method;
    }

    /** True if it has returned or thrown something that reads like this. */
    boolean gave(String text) {
        return List.of("returns " + text, "returns \"" + text + "\"", "throws " + text).contains(result);
    }

    boolean isWritten() {
        return isWritten;
    }

    int depth() {
        return depth;
    }

    /** True if it is a call that is not inside another one. */
    boolean isOutermost() {
        return depth == 0 && !method.isEmpty();
    }

    /** True if it looks like a getter: it has no arguments, and returns something. */
    boolean isQuestion() {
        return arguments.isEmpty() && result.startsWith("returns");
    }

    /** Returns the call in as few lines as possible. */
    String text(boolean withResult) {
        var parts = new ArrayList<String>();
        for (int i = 0; i < arguments.size(); i++) {
            parts.add((i == 0 ? "" : " ") + arguments.get(i) + (i == arguments.size() - 1 ? ")" : ","));
        }
        if (withResult && !result.isEmpty()) {
            parts.add("   " + result);
        }
        var indent = "  ".repeat(depth);
        if (method.isEmpty()) {
            return indent + broken(head, indent + (head.startsWith("//") ? "// " : "    "));
        }
        var text = new StringBuilder(indent + variable + head + (arguments.isEmpty() ? "()" : "("));
        for (var part : parts) {
            var room = WIDTH - (text.length() - text.lastIndexOf("\n"));
            text.append(part.length() <= room ? part : "\n" + indent + "    " + broken(part.strip(), indent + "        "));
        }
        return text.toString();
    }

    /** Breaks a long value after commas. */
    private static String broken(String value, String indent) {
        var comma = value.lastIndexOf(", ", WIDTH - indent.length());
        return value.length() <= WIDTH - indent.length() || comma < 0 ? value
            : value.substring(0, comma + 1) + "\n" + indent + broken(value.substring(comma + 2), indent);
    }
}
