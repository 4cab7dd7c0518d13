package brokerfromscratch.lab.answers;

import brokerfromscratch.lab.answers.Part.Kind;
import brokerfromscratch.lab.pieces.ParsedFile;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** Divides a parsed file into parts. */
final class PartScanner {
    private final ParsedFile file;
    private final List<Token> tokens;

    private PartScanner(ParsedFile file) {
        this.file = file;
        this.tokens = Token.allIn(file.text());
    }

    static Map<String, Part> partsOf(Map<String, ParsedFile> files) {
        var parts = new TreeMap<String, Part>();
        files.forEach((path, file) -> parts.put(path, new PartScanner(file).root()));
        return parts;
    }

    private Part root() {
        var classes = parts(file.unit().getTypeDecls().stream().filter(ClassTree.class::isInstance), null, false);
        var names = classes.stream().map(Part::name).collect(Collectors.toCollection(LinkedHashSet::new));
        return new Part(Kind.FILE, file.unit(), names, file.text(), tokens, classes);
    }

    /** Trees that begin at the same offset are one declaration of several variables. */
    private List<Part> parts(Stream<? extends Tree> trees, ClassTree owner, boolean areStatements) {
        var byStart = trees.filter(tree -> 0 <= file.start(tree) && file.start(tree) < file.end(tree))
            .collect(Collectors.groupingBy(file::start, TreeMap::new, Collectors.<Tree>toList()));
        var parts = new ArrayList<Part>();
        for (var same : byStart.values()) {
            var last = same.get(same.size() - 1);
            var names = same.stream().flatMap(tree -> nameOf(tree, owner)).collect(Collectors.toCollection(LinkedHashSet::new));
            var range = withComments(indexAt(file.start(last)), indexAt(file.end(last)));
            if (!range.isEmpty()) {
                parts.add(new Part(areStatements ? Kind.STATEMENT : kindOf(last), last, names, file.text(), range,
                    last instanceof ClassTree type && !areStatements ? members(type) : blocksIn(last)));
            }
        }
        return parts;
    }

    private List<Part> members(ClassTree type) {
        return parts(type.getMembers().stream().filter(member -> !isInHeader(member, type)), type, false);
    }

    /** The components of a record and the constants of an enum are fields for javac, but they can't be moved like fields. */
    private boolean isInHeader(Tree member, ClassTree type) {
        if (!(member instanceof VariableTree field)) {
            return false;
        }
        return type.getKind() == Tree.Kind.RECORD && !field.getModifiers().getFlags().contains(Modifier.STATIC)
            || type.getKind() == Tree.Kind.ENUM && file.end(field.getType()) < 0;
    }

    private List<Part> blocksIn(Tree tree) {
        var blocks = new ArrayList<Part>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitBlock(BlockTree block, Void unused) {
                var from = indexAt(file.start(block));
                var to = indexAt(file.end(block));
                if (from < to) {
                    blocks.add(new Part(Kind.BLOCK, block, Set.of(), file.text(), tokens.subList(from, to),
                        parts(block.getStatements().stream(), null, true)));
                }
                return null;
            }
        }.scan(tree, null);
        return blocks;
    }

    private static Kind kindOf(Tree member) {
        if (member instanceof ClassTree) {
            return Kind.CLASS;
        } else if (member instanceof MethodTree) {
            return Kind.METHOD;
        }
        return member instanceof VariableTree ? Kind.FIELD : Kind.INITIALIZER;
    }

    private static Stream<String> nameOf(Tree tree, ClassTree owner) {
        if (tree instanceof MethodTree method) {
            return Stream.of((method.getReturnType() == null ? owner.getSimpleName() : method.getName()).toString());
        } else if (tree instanceof VariableTree variable) {
            return Stream.of(variable.getName().toString());
        }
        return tree instanceof ClassTree type ? Stream.of(type.getSimpleName().toString()) : Stream.empty();
    }

    /** Returns the index of the first token at or after an offset. */
    private int indexAt(int offset) {
        var found = Collections.binarySearch(tokens, new Token("", offset), Comparator.comparingInt(Token::start));
        return found < 0 ? -found - 1 : found;
    }

    private List<Token> withComments(int first, int end) {
        var from = first;
        while (from > 0 && tokens.get(from - 1).isComment() && !followsCode(from - 1)) {
            from--;
        }
        var to = end;
        while (to < tokens.size() && tokens.get(to).isComment() && followsCode(to)) {
            to++;
        }
        return tokens.subList(from, to);
    }

    /** Returns true if there is code before this comment on its line. */
    private boolean followsCode(int index) {
        return index > 0 && !file.text().substring(tokens.get(index - 1).end(), tokens.get(index).start()).contains("\n")
            && (!tokens.get(index - 1).isComment() || followsCode(index - 1));
    }
}
