package brokerfromscratch.lab.check;

import brokerfromscratch.lab.marks.SourceInMemory;
import brokerfromscratch.lab.marks.SourceLimits;
import java.util.Locale;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/** An exceeded limit in the form of a compile error, so that every command that compiles reports it. */
record Refusal(SourceLimits.Excess excess) implements Diagnostic<JavaFileObject> {
    @Override
    public Kind getKind() {
        return Kind.ERROR;
    }

    @Override
    public JavaFileObject getSource() {
        return new SourceInMemory(excess.file(), "");
    }

    @Override
    public long getPosition() {
        return NOPOS;
    }

    @Override
    public long getStartPosition() {
        return NOPOS;
    }

    @Override
    public long getEndPosition() {
        return NOPOS;
    }

    @Override
    public long getLineNumber() {
        return Math.max(1, excess.line());
    }

    @Override
    public long getColumnNumber() {
        return NOPOS;
    }

    @Override
    public String getCode() {
        return "lab.limit";
    }

    @Override
    public String getMessage(Locale locale) {
        return excess.reason();
    }
}
