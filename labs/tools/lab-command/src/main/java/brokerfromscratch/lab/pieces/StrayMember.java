package brokerfromscratch.lab.pieces;

import com.sun.source.tree.ClassTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/**
 * The error of a method or field outside any class, which usually follows an extra brace. javac takes such a file for a compact
 * source file and blames its package line, so this error names the member instead.
 */
public record StrayMember(JavaFileObject source, long position, long line, long column) implements Diagnostic<JavaFileObject> {
    private static final String CODE = "compiler.err.implicit.class.should.not.have.package.declaration";

    /** Returns javac's errors, with one of these in place of each blamed package line, and before the errors below it. */
    public static List<Diagnostic<? extends JavaFileObject>> errorsAmong(List<Diagnostic<? extends JavaFileObject>> problems) {
        var errors = new ArrayList<Diagnostic<? extends JavaFileObject>>();
        for (var problem : problems) {
            if (isReportedBy(problem)) {
                var stray = in(ParsedFile.of(textOf(problem.getSource())), problem.getSource());
                errors.add((int) errors.stream().takeWhile(other -> !stray.isAbove(other)).count(), stray);
            } else if (problem.getKind() == Kind.ERROR) {
                errors.add(problem);
            }
        }
        return errors;
    }

    static boolean isReportedBy(Diagnostic<?> problem) {
        return CODE.equals(problem.getCode());
    }

    /** The parser has put everything that the file declares into one implicit class. */
    static StrayMember in(ParsedFile file, JavaFileObject source) {
        var start = file.unit().getTypeDecls().stream().filter(ClassTree.class::isInstance)
            .flatMap(implicit -> ((ClassTree) implicit).getMembers().stream()).filter(member -> !(member instanceof ClassTree))
            .mapToInt(file::start).filter(offset -> offset >= 0).findFirst().orElse(0);
        var lines = file.unit().getLineMap();
        return new StrayMember(source, start, lines.getLineNumber(start), lines.getColumnNumber(start));
    }

    private static String textOf(JavaFileObject source) {
        try {
            return source.getCharContent(true).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isAbove(Diagnostic<? extends JavaFileObject> other) {
        return other.getSource() == source && position < other.getPosition();
    }

    @Override
    public String getMessage(Locale locale) {
        return "this is outside any class; is there an extra '}' above it?\n"
            + "Only a compact source file can do without a class, and such a file can't be in a package.";
    }

    @Override
    public Kind getKind() {
        return Kind.ERROR;
    }

    @Override
    public String getCode() {
        return CODE;
    }

    @Override
    public JavaFileObject getSource() {
        return source;
    }

    @Override
    public long getPosition() {
        return position;
    }

    @Override
    public long getStartPosition() {
        return position;
    }

    @Override
    public long getEndPosition() {
        return position;
    }

    @Override
    public long getLineNumber() {
        return line;
    }

    @Override
    public long getColumnNumber() {
        return column;
    }
}
