package brokerfromscratch.lab.author;

import brokerfromscratch.lab.LabException;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** The compiler of this JDK. */
public final class Compilers {
    private Compilers() {}

    public static JavaCompiler ofThisJdk() {
        var compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new LabException("a JDK is needed, but this is a JRE without a compiler: " + System.getProperty("java.home"));
        }
        return compiler;
    }
}
