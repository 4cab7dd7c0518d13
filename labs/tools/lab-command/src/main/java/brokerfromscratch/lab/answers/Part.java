package brokerfromscratch.lab.answers;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A file, class, member, block or statement, with the comments above it and at the end of its last line. Parts are compared by
 * identity, because a method can have the same statement twice.
 */
final class Part {
    enum Kind { FILE, CLASS, FIELD, METHOD, INITIALIZER, BLOCK, STATEMENT }

    private final Kind kind;
    private final Tree tree;
    private final Set<String> names;
    private final String source;                    // the whole file
    private final List<Token> tokens;
    private final List<Part> children;

    Part(Kind kind, Tree tree, Set<String> names, String source, List<Token> tokens, List<Part> children) {
        this.kind = kind;
        this.tree = tree;
        this.names = names;
        this.source = source;
        this.tokens = tokens;
        this.children = children;
    }

    /** Returns the counterpart of each part that has one. The closest matches are paired first, and no part is used twice. */
    static Map<Part, Part> pair(List<Part> parts, List<Part> others) {
        var pairs = new HashMap<Part, Part>();
        var free = new ArrayList<>(others);
        for (var key : List.<Function<Part, Object>>of(Part::code, Part::signature, Part::nameAndArity, Part::name)) {
            for (var part : parts.stream().filter(each -> !pairs.containsKey(each)).toList()) {
                var wanted = key.apply(part);
                free.stream().filter(other -> other.kind == part.kind && key.apply(other).equals(wanted)).findFirst()
                    .ifPresent(other -> pairs.put(part, other));
                free.remove(pairs.get(part));
            }
        }
        return pairs;
    }

    boolean is(Kind other) {
        return kind == other;
    }

    boolean isConstructor() {
        return tree instanceof MethodTree method && method.getReturnType() == null;
    }

    /** Returns true for an enum whose constants lack the semicolon that must precede a member. */
    boolean needsSemicolon() {
        return tree.getKind() == Tree.Kind.ENUM && !header().contains(";");
    }

    /** Returns the names that this part declares. There are several in {@code int low, high;}. */
    Set<String> names() {
        return names;
    }

    /** Returns the import statements of a file. */
    List<String> imports() {
        return ((CompilationUnitTree) tree).getImports().stream().map(each -> each.toString().strip()).toList();
    }

    List<Part> children() {
        return children;
    }

    /** Returns the declared name. For other statements, it returns their code up to the first {@code (} or {@code =}. */
    String name() {
        return names.isEmpty() ? header().replaceFirst("(?s)[(=].*", "") : names.iterator().next();
    }

    private String nameAndArity() {
        return name() + "/" + parameterTypes().size();
    }

    /** Returns what distinguishes this part from an overload, or from a similar statement. */
    String signature() {
        return names.isEmpty() ? header() : name() + parameterTypes();
    }

    private List<String> parameterTypes() {
        return tree instanceof MethodTree method ? method.getParameters().stream()
            .map(each -> String.valueOf(each.getType()).replaceAll("\\w+\\.(?=\\w)", "")).toList() : List.of();
    }

    List<Token> tokens() {
        return tokens;
    }

    /** Returns the tokens that belong to none of the children. */
    List<Token> ownTokens() {
        return tokens.stream().filter(token -> children.stream().noneMatch(child -> child.contains(token))).toList();
    }

    private boolean contains(Token token) {
        return tokens.get(0).start() <= token.start() && token.start() < end();
    }

    String code() {
        return Token.codeOf(tokens);
    }

    /** Returns the code without the children. */
    String header() {
        return Token.codeOf(ownTokens());
    }

    /** Returns the last child, which is the body of a method. */
    Part body() {
        return children.isEmpty() ? this : children.get(children.size() - 1);
    }

    Set<String> words() {
        return tokens.stream().filter(token -> !token.isComment()).map(Token::text).collect(Collectors.toSet());
    }

    Token firstCode() {
        return tokens.stream().filter(token -> !token.isComment()).findFirst().orElse(new Token("", 0));
    }

    /** Returns the offset of the blanks before this part. */
    int start() {
        return blanksBefore(tokens.get(0));
    }

    int end() {
        return tokens.get(tokens.size() - 1).end();
    }

    /** Returns the offset at which to append a child. */
    int endOfChildren() {
        if (!children.isEmpty()) {
            return body().end();
        }
        return blanksBefore(tokens.stream().filter(token -> !token.isComment()).reduce((first, second) -> second).orElseThrow());
    }

    int blanksBefore(Token token) {
        return source.substring(0, token.start()).stripTrailing().length();
    }

    /** Returns this part as it was typed, with the blanks before it. */
    String text() {
        return source.substring(start(), end());
    }

    String source() {
        return source;
    }
}
