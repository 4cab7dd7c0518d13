package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.ParsedFile;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.TreePathScanner;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** Divides a file's tokens among its members, marks the local variables, and evens out matters of taste. */
final class MemberScanner extends TreePathScanner<Void, String> {
    private static final Set<Tree.Kind> SCOPES = Set.of(Tree.Kind.BLOCK, Tree.Kind.METHOD, Tree.Kind.LAMBDA_EXPRESSION,
        Tree.Kind.FOR_LOOP, Tree.Kind.ENHANCED_FOR_LOOP, Tree.Kind.TRY, Tree.Kind.CATCH, Tree.Kind.COMPILATION_UNIT);
    private static final Pattern OPTIONAL = Pattern.compile(
        "\\b(?:(?:private|final)\\b|this\\.|(?:java|org)\\.(?:[a-z]+\\.)+)|@Override");
    /** A print statement is harmless, unless it consumes what it prints. */
    private static final Pattern PRINT = Pattern.compile(
        "(?s)(System\\.(out|err)|IO)\\.print(?!.*\\.((read|remove|poll)\\w*\\(|(get(Short|Int|Long)?|next|flip|accept)\\(\\)))");
    private static final Pattern MESSAGE = Pattern.compile("\"(?=.* )(?=.*\\p{L})");

    private final TreeMap<Integer, Token> tokens = new TreeMap<>();         // by offset
    private final Map<Integer, String> bracesAfter = new HashMap<>();       // those that were left out, by a token's offset
    private final Map<String, Tree> trees = new LinkedHashMap<>();          // a class comes after its members
    private final Source source;
    private final ParsedFile parsed;

    MemberScanner(Source source, ParsedFile parsed) {
        this.source = source;
        this.parsed = parsed;
        source.tokens().forEach(token -> tokens.put(token.offset(), token));
    }

    Map<String, Code> members() {
        scan(parsed.unit(), "");
        OPTIONAL.matcher(source.text()).results().forEach(found -> tokens.subMap(found.start(), found.end()).clear());
        var members = new LinkedHashMap<String, Code>();
        trees.forEach((name, tree) -> {
            members.put(name, new Code(between(tree, tree).values().stream().flatMap(this::evenedOut).toList()));
            between(tree, tree).clear();
        });
        members.values().removeIf(Code::isEmpty);
        return members;
    }

    private Stream<Token> evenedOut(Token token) {
        var word = Character.isDigit(token.word().charAt(0)) ? token.word().replace("_", "")
            : MESSAGE.matcher(token.word()).lookingAt() ? "\"a message\"" : token.word();
        return Stream.concat(Stream.of(token.as(word)), bracesAfter.getOrDefault(token.offset(), "").chars()
            .mapToObj(brace -> source.at(token.offset()).as(Character.toString(brace))));
    }

    /** The prefix names the enclosing classes. It's null inside a member, because a local class is part of its method. */
    @Override
    public Void visitClass(ClassTree type, String prefix) {
        if (prefix == null) {
            return super.visitClass(type, null);
        }
        var name = prefix + type.getSimpleName();
        for (var member : type.getMembers()) {
            scan(member, member instanceof ClassTree ? name + "." : null);
            if (member instanceof MethodTree method) {
                add(name + "." + method.getName() + "()", member);
            } else if (member instanceof BlockTree) {
                add(name + ".{}", member);
            } else if (member instanceof VariableTree field && type.getKind() != Tree.Kind.ENUM
                    && (type.getKind() != Tree.Kind.RECORD || field.getModifiers().getFlags().contains(Modifier.STATIC))) {
                add(name + "." + field.getName(), member);      // constants and components stay in the header: order matters
            }
        }
        add(name, type);
        return null;
    }

    private void add(String name, Tree tree) {
        if (trees.putIfAbsent(name, tree) != null) {
            add(name + "'", tree);
        }
    }

    @Override
    public Void visitVariable(VariableTree variable, String prefix) {
        var scope = getCurrentPath().getParentPath();
        var parent = scope.getLeaf();
        if (!(parent instanceof ClassTree)) {
            while (!SCOPES.contains(scope.getLeaf().getKind())) {
                scope = scope.getParentPath();
            }
            var isUnnamed = variable.getName().isEmpty();
            var name = isUnnamed ? "_" : variable.getName().toString();
            var uses = between(variable, scope.getLeaf()).values().stream()
                .filter(token -> token.is(name) && !namesMember(token)).limit(isUnnamed ? 1 : Long.MAX_VALUE).toList();
            uses.forEach(use -> tokens.put(use.offset(), new Token(use.word(), uses.get(0).offset(), source, use.offset())));
            if (!uses.isEmpty() && (variable.getInitializer() != null || parent instanceof EnhancedForLoopTree)) {
                useVar(uses.get(0), variable);
            }
        }
        return super.visitVariable(variable, prefix);
    }

    private boolean namesMember(Token token) {
        var before = tokens.lowerKey(token.offset());
        var after = tokens.higherKey(token.offset());
        return before == null || after == null || tokens.get(after).is("(") || source.text().startsWith("::", before - 1)
            || tokens.get(before).is(".") && !source.text().startsWith("...", before - 2);
    }

    private void useVar(Token name, VariableTree variable) {
        var last = tokens.lowerEntry(name.offset()).getValue();
        if (!last.is(",")) {
            between(variable, variable).keySet().removeIf(offset -> offset < name.offset());
            tokens.put(last.offset(), last.as("var"));
        }
    }

    @Override
    public Void scan(Tree tree, String prefix) {
        if (tree instanceof IfTree choice) {
            addBraces(choice.getThenStatement());
            addBraces(choice.getElseStatement() instanceof IfTree ? null : choice.getElseStatement());
        } else if (tree instanceof EnhancedForLoopTree loop) {
            addBraces(loop.getStatement());
        } else if (tree instanceof ForLoopTree loop) {
            addBraces(loop.getStatement());
        } else if (tree instanceof WhileLoopTree loop) {
            addBraces(loop.getStatement());
        } else if (tree instanceof BlockTree block) {
            block.getStatements().stream()
                .filter(each -> each instanceof ExpressionStatementTree && PRINT.matcher(each.toString()).lookingAt())
                .forEach(print -> between(print, print).clear());
        }
        return super.scan(tree, prefix);
    }

    private void addBraces(Tree body) {
        if (body != null && !(body instanceof BlockTree)) {
            bracesAfter.merge(tokens.lowerKey(parsed.start(body)), "{", String::concat);
            bracesAfter.merge(tokens.lowerKey(parsed.end(body)), "}", String::concat);
        }
    }

    /** Returns a view of the tokens from the start of one tree to the end of another. */
    private Map<Integer, Token> between(Tree first, Tree last) {
        return tokens.subMap(parsed.start(first), Math.max(parsed.start(first), parsed.end(last)));
    }
}
