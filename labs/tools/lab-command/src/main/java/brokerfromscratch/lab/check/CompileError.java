package brokerfromscratch.lab.check;

import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.pieces.Token;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/** Formats a compiler error for learners: the place, the line with a caret, and the problem in plain words. */
public final class CompileError {
    /** Explanations of errors whose javac messages are hard to understand. */
    private static final Map<String, String> PLAIN_WORDS = Map.ofEntries(
        Map.entry("compiler.err.expected", "something is missing here"),
        Map.entry("compiler.err.expected2", "something is missing here"),
        Map.entry("compiler.err.expected3", "something is missing here"),
        Map.entry("compiler.err.premature.eof", "the file ends too early: a '}' is missing somewhere above"),
        Map.entry("compiler.err.missing.ret.stmt", "this method can reach its end without a `return`"),
        Map.entry("compiler.err.unreported.exception.need.to.catch.or.throw",
            "this can throw a checked exception; the method must catch it or declare it with `throws`"),
        Map.entry("compiler.err.var.might.not.have.been.initialized",
            "the variable may not have a value yet when this line is reached"),
        Map.entry("compiler.err.already.defined", "this name is already in use"),
        Map.entry("compiler.err.class.public.should.be.in.file", "a public class must be in a file of the same name"),
        Map.entry("compiler.err.local.var.accessed.from.icls.needs.final",
            "a lambda or inner class can only use variables that are never reassigned"),
        Map.entry("compiler.err.cant.ref.non.effectively.final.var",
            "a lambda or inner class can only use variables that are never reassigned"),
        Map.entry("compiler.err.duplicate.class", "two files declare this class; is one of them a copy?"),
        Map.entry("compiler.err.invalid.meth.decl.ret.type.req",
            "a constructor needs the name of its class, and a method needs a return type, or `void`"),
        Map.entry("compiler.err.does.not.override.abstract", "a method required by the interface or superclass is missing"));

    /** Before a dot, javac reports an unknown class as a variable. */
    private static final Pattern MAY_BE_CLASS = Pattern.compile("class\\s.*|variable\\s+\\p{Lu}.*\\p{Ll}.*");
    private static final Pattern PACKAGE = Pattern.compile("\\b(java|org)\\.([a-z]+\\.)+");
    /** The stubs of the large broker and the small one, as {@link #codeOf} returns them. */
    private static final Pattern STUB = Pattern.compile(
        "throw (todo|new UnsupportedOperationException(?= \\( \"" + Task.YOUR_TURN + ")) \\(.*?\\) ;");

    private CompileError() {}

    /** In short, the problem is the first error's place and message. Our plain words need the caret, so javac's stand in. */
    public static Problem asProblem(Problem.Kind kind, List<Diagnostic<? extends JavaFileObject>> errors, Path relativeTo) {
        var first = errors.get(0);
        if (first instanceof Refusal || first.getSource() == null) {
            return new Problem(kind, show(errors, relativeTo));
        }
        var message = PLAIN_WORDS.containsKey(first.getCode()) ? first.getMessage(Locale.ROOT) : message(first).get(0);
        return new Problem(kind, show(errors, relativeTo),
            "%s:%d: %s".formatted(Path.of(first.getSource().toUri()).getFileName(), first.getLineNumber(), message));
    }

    /** Returns the first error in full, and the number of others. */
    public static List<String> show(List<Diagnostic<? extends JavaFileObject>> errors, Path relativeTo) {
        var lines = new ArrayList<>(inFull(errors.get(0), relativeTo));
        if (errors.size() > 1) {
            lines.add(errors.size() == 2 ? "and one more error, which may disappear when you fix this one"
                : "and " + (errors.size() - 1) + " more errors; some may disappear when you fix this one");
        }
        return lines;
    }

    private static List<String> inFull(Diagnostic<? extends JavaFileObject> error, Path relativeTo) {
        if (error instanceof Refusal refusal) {
            var excess = refusal.excess();
            return List.of(shown(excess.file(), relativeTo) + (excess.line() > 0 ? ":" + excess.line() : ""), excess.reason());
        }
        var lines = new ArrayList<String>();
        if (error.getSource() != null) {
            var file = Path.of(error.getSource().toUri());
            lines.add(shown(file, relativeTo) + ":" + error.getLineNumber());
            lines.addAll(lineAndCaret(file, error.getLineNumber(), error.getColumnNumber()));
        }
        lines.addAll(message(error));
        return lines;
    }

    private static String shown(Path file, Path relativeTo) {
        var absolute = file.toAbsolutePath().normalize();
        return absolute.startsWith(relativeTo) ? relativeTo.relativize(absolute).toString() : absolute.toString();
    }

    /** Replaces tabs by blanks, so that the caret is in the right column. */
    private static List<String> lineAndCaret(Path file, long number, long column) {
        try {
            var all = Files.readAllLines(file, StandardCharsets.UTF_8);
            if (number < 1 || number > all.size()) {
                return List.of();
            }
            var line = withoutTabs(all.get((int) number - 1));
            var indent = line.length() - line.stripLeading().length();
            var caret = (int) Math.max(0, column - 1 - indent);
            return List.of("    " + line.strip(), "    " + " ".repeat(caret) + "^");
        } catch (IOException e) {
            return List.of();
        }
    }

    private static String withoutTabs(String line) {
        var blanks = new StringBuilder();
        for (var c : line.toCharArray()) {
            blanks.append(c == '\t' ? " ".repeat(8 - blanks.length() % 8) : String.valueOf(c));
        }
        return blanks.toString();
    }

    private static List<String> message(Diagnostic<? extends JavaFileObject> error) {
        var javac = error.getMessage(Locale.ROOT).lines().map(String::strip).toList();
        var lines = new ArrayList<String>();
        var advice = StreamTypes.advice(String.join("\n", javac), sourceOf(error));
        if (advice.isPresent()) {
            lines.add(advice.get());
            javac.stream().limit(3).forEach(line -> lines.add("javac: " + PACKAGE.matcher(line).replaceAll("")));
        } else if (error.getCode() != null && error.getCode().startsWith("compiler.err.cant.resolve")) {
            lines.addAll(unknownName(javac, error));
        } else if ("compiler.err.unreachable.stmt".equals(error.getCode())) {
            lines.add("this line is never reached; " + whyUnreachable(error));
            javac.forEach(line -> lines.add("javac: " + line));
        } else if (PLAIN_WORDS.containsKey(error.getCode())) {
            lines.add(PLAIN_WORDS.get(error.getCode()));
            javac.forEach(line -> lines.add("javac: " + line));
        } else {
            lines.addAll(javac);
        }
        return lines;
    }

    /** Blames a stub only if it is this statement or the one before it, because other methods may still have theirs. */
    private static String whyUnreachable(Diagnostic<? extends JavaFileObject> error) {
        var source = sourceOf(error);
        var start = (int) Math.max(0, Math.min(error.getStartPosition(), source.length()));
        if (STUB.matcher(codeOf(source.substring(start))).lookingAt()) {
            return "it's left over from the stub, so delete it";
        }
        var before = codeOf(source.substring(0, start));
        return STUB.matcher(before).results().filter(stub -> stub.end() == before.length()).findFirst()
            .map(stub -> "delete the stub's `throw %s(...)` before it".formatted(stub.group(1)))
            .orElse("does the code before it always return, throw or loop?");
    }

    /** Returns the words of some code with one blank between them, and without comments. */
    private static String codeOf(String text) {
        return String.join(" ", Token.wordsOf(Token.allIn(text)));
    }

    private static String sourceOf(Diagnostic<? extends JavaFileObject> error) {
        try {
            return error.getSource() == null ? "" : error.getSource().getCharContent(true).toString();
        } catch (IOException e) {
            return "";
        }
    }

    /** {@code cannot find symbol}, {@code symbol: variable foo}, {@code location: class Segment}. */
    private static List<String> unknownName(List<String> javac, Diagnostic<? extends JavaFileObject> error) {
        var symbol = valueOf(javac, "symbol:");
        var location = valueOf(javac, "location:");
        if (symbol == null) {
            return javac;
        }
        var mayBeClass = MAY_BE_CLASS.matcher(symbol).matches();
        var help = mayBeClass ? "Is an import missing, or is it misspelled?" : "Is it misspelled, or not declared yet?";
        if (mayBeClass && error.getSource() != null && !sourceOf(error).contains("package ownbroker")) {
            help = MissingImport.of(symbol.split("\\s+")[1], Path.of(error.getSource().toUri()))
                .map("Is `import %s;` missing?"::formatted).orElse(help);
        }
        var what = mayBeClass ? symbol.replaceFirst("^variable", "class or variable") : symbol;
        var where = location == null ? "" : " in " + location;
        return List.of("there is no " + what.replaceAll("\\s+", " ") + where + ". " + help);
    }

    private static String valueOf(List<String> javac, String key) {
        return javac.stream().filter(line -> line.startsWith(key)).map(line -> line.substring(key.length()).strip())
            .findFirst().orElse(null);
    }
}
