package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Token;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A file, class or member, with the comments above it and at the end of its last line. Parts are compared by identity. */
final class Part {
    enum Kind { FILE, CLASS, FIELD, METHOD, INITIALIZER }

    private final Kind kind;
    private final Tree tree;
    private final List<String> names;
    private final String source;                    // the whole file
    private final List<Token> tokens;
    private final List<Part> children;
    private List<Statement> statements;             // each is null until it is needed
    private String code;

    Part(Kind kind, Tree tree, List<String> names, String source, List<Token> tokens, List<Part> children) {
        this.kind = kind;
        this.tree = tree;
        this.names = names;
        this.source = source;
        this.tokens = tokens;
        this.children = children;
    }

    /** Returns the counterpart of each part that has one. The closest matches are paired first, and no part is used twice. */
    static Map<Part, Part> pair(List<Part> parts, List<Part> others) {
        var pairs = pairBlocks(parts, others);
        var free = new ArrayList<>(others);
        free.removeAll(pairs.values());
        for (var key : List.<Function<Part, Object>>of(Part::code, Part::signature, Part::nameAndArity, Part::name)) {
            for (var part : parts.stream().filter(each -> !pairs.containsKey(each)).toList()) {
                var wanted = key.apply(part);
                free.stream().filter(other -> other.kind == part.kind && other.name().equals(part.name()))
                    .filter(other -> key.apply(other).equals(wanted)).findFirst().ifPresent(other -> pairs.put(part, other));
                free.remove(pairs.get(part));
            }
        }
        return pairs;
    }

    /** Initializer blocks and constructors have no names of their own, so those that are most alike belong together. */
    private static Map<Part, Part> pairBlocks(List<Part> parts, List<Part> others) {
        var candidates = blocksOf(parts).flatMap(block -> blocksOf(others).map(other -> Map.entry(block, other)))
            .filter(both -> both.getKey().kind == both.getValue().kind)
            .sorted(Comparator.comparingLong(both -> -both.getKey().likenessTo(both.getValue()))).toList();
        var pairs = new HashMap<Part, Part>();
        for (var both : candidates) {
            if (!pairs.containsValue(both.getValue())) {
                pairs.putIfAbsent(both.getKey(), both.getValue());
            }
        }
        return pairs;
    }

    private static Stream<Part> blocksOf(List<Part> parts) {
        return parts.stream().filter(part -> part.kind == Kind.INITIALIZER || part.isConstructor());
    }

    /** Counts the statements and the words that both have. */
    private long likenessTo(Part other) {
        return Statement.keysOf(statements()).stream().filter(Statement.keysOf(other.statements())::contains).count()
            + words().stream().filter(other.words()::contains).count();
    }

    /** Returns the offset at which the blanks before a token begin. */
    static int blanksBefore(String source, Token token) {
        var offset = token.start();
        while (offset > 0 && Character.isWhitespace(source.charAt(offset - 1))) {
            offset--;
        }
        return offset;
    }

    /** Skips the comments that are on the same line as the token before this index. */
    static int afterComments(String source, List<Token> tokens, int index) {
        var isOnSameLine = index > 0 && index < tokens.size() && tokens.get(index).isComment()
            && source.substring(tokens.get(index - 1).end(), tokens.get(index).start()).matches("\\h*");
        return isOnSameLine ? afterComments(source, tokens, index + 1) : index;
    }

    Kind kind() {
        return kind;
    }

    boolean isConstructor() {
        return tree instanceof MethodTree method && method.getReturnType() == null;
    }

    /** Returns the names that this part declares. There are several in {@code int low, high;}. */
    List<String> names() {
        return names;
    }

    String name() {
        return names.isEmpty() ? "" : names.get(0);
    }

    /** Returns the import statements of a file. */
    List<String> imports() {
        return ((CompilationUnitTree) tree).getImports().stream().map(each -> each.toString().strip()).toList();
    }

    /** Returns a file's package, or an empty string if it names none. */
    String packageName() {
        var name = ((CompilationUnitTree) tree).getPackageName();
        return name == null ? "" : name.toString();
    }

    List<Part> children() {
        return children;
    }

    private String nameAndArity() {
        return name() + "/" + parameterTypes().size();
    }

    /** Returns what distinguishes this part from an overload. */
    String signature() {
        return kind + " " + name() + parameterTypes();
    }

    /** Returns the declaration without the name, which is all that a renaming leaves of it. */
    String shape() {
        return Token.wordsOf(tokens).stream().takeWhile(word -> !word.equals(name())).toList() + "" + kind + parameterTypes();
    }

    private List<String> parameterTypes() {
        return tree instanceof MethodTree method ? method.getParameters().stream()
            .map(each -> String.valueOf(each.getType()).replaceAll("\\w+\\.(?=\\w)", "")).toList() : List.of();
    }

    /** Returns the statements that belong to none of the children. */
    List<Statement> statements() {
        if (statements == null) {
            statements = Statement.in(source,
                tokens.stream().filter(token -> children.stream().noneMatch(child -> child.contains(token.start()))).toList());
        }
        return statements;
    }

    boolean contains(int offset) {
        return tokens.get(0).start() <= offset && offset < end();
    }

    String code() {
        code = code == null ? String.join("", Token.wordsOf(tokens)) : code;
        return code;
    }

    /** Returns the statements of a method without its header. */
    List<Statement> body() {
        return statements().subList(1, statements().size());
    }

    /** Returns the code of a method's body, whatever its header, layout and comments are. */
    String bodyKey() {
        return name() + String.join("", Statement.keysOf(body().subList(0, Math.max(0, body().size() - 1))));
    }

    Set<String> words() {
        return Set.copyOf(Token.wordsOf(tokens));
    }

    List<String> wordsInOrder() {
        return Token.wordsOf(tokens);
    }

    boolean isPrivate() {
        return wordsInOrder().stream().takeWhile(word -> !word.equals(name())).anyMatch("private"::equals);
    }

    Token firstCode() {
        return statements().get(0).firstCode();
    }

    /** Returns the offset of the blanks before this part. */
    int start() {
        return blanksBefore(source, tokens.get(0));
    }

    int end() {
        return tokens.get(tokens.size() - 1).end();
    }

    /** Returns this part as it was typed, with the blanks before it. */
    String text() {
        return source.substring(start(), end());
    }

    /** Returns this part without its comments and line breaks. */
    String onOneLine() {
        var line = new StringBuilder();
        var end = tokens.getFirst().start();
        for (var token : tokens.stream().filter(each -> !each.isComment()).toList()) {
            line.append(token.start() > end ? " " : "").append(token.text());
            end = token.end();
        }
        return line.toString();
    }

    String source() {
        return source;
    }
}
