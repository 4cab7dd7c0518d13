package brokerfromscratch.lab.marks;

import java.nio.file.Path;
import javax.tools.SimpleJavaFileObject;

/** A text for the compiler, under the name of a file, so that messages lead to that file. */
public final class SourceInMemory extends SimpleJavaFileObject {
    private final String text;

    public SourceInMemory(Path file, String text) {
        super(file.toUri(), Kind.SOURCE);
        this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }
}
