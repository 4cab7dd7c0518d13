package brokerfromscratch.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Provides the parts of a JDK that a JRE may lack, or tells the user what to install. The scripts check for a JDK only before a
 * build, because many commands work without one in a folder that is already built.
 */
public final class Jdk {
    /** Learners' code is compiled for this Java on any JDK, so that Maven and their instructor can build it, too. */
    public static final int RELEASE = 25;
    public static final String ADVICE = "Install a JDK, such as Temurin 25 from adoptium.net, and set JAVA_HOME to its folder.";

    private Jdk() {}

    public static boolean hasCompiler() {
        return ModuleLayer.boot().findModule("jdk.compiler").isPresent();
    }

    /** @throws NotJudged if there is none, because that is no fault of the learner's code */
    public static void requireCompiler() {
        if (!hasCompiler()) {
            throw new NotJudged(lackOf("compiler"));
        }
    }

    public static JavaCompiler compiler() {
        requireCompiler();
        return ToolProvider.getSystemJavaCompiler();
    }

    /** Looks for the program, because Debian's JRE has JShell's module without it. */
    public static boolean hasJShell() {
        return Stream.of("jshell", "jshell.exe").map(ChildProcess::jdk).map(Path::of).anyMatch(Files::isExecutable);
    }

    /**
     * Returns the path of the program {@code jshell}.
     *
     * @throws LabException if there is none
     */
    public static String jshell() {
        if (!hasJShell()) {
            throw new LabException(lackOf("jshell"));
        }
        return ChildProcess.jdk("jshell");
    }

    /**
     * Explains a failure whose cause is a missing class of the JDK's tools. A JRE can't even load a class of ours that uses the
     * compiler's syntax trees, so that class never gets to call {@link #compiler}.
     */
    public static Optional<LabException> explanationOf(Throwable failure) {
        var missing = failure instanceof NoClassDefFoundError ? String.valueOf(failure.getMessage()) : "";
        if (missing.startsWith("com/sun/source/") || missing.startsWith("javax/tools/")) {
            return Optional.of(new NotJudged(lackOf("compiler")));
        }
        if (missing.startsWith("jdk/jshell/")) {
            return Optional.of(new LabException(lackOf("jshell")));
        }
        return Optional.ofNullable(failure.getCause()).flatMap(Jdk::explanationOf);
    }

    private static String lackOf(String tool) {
        return "this command needs a JDK, but %s is a JRE: it has no %s.%n%s"
            .formatted(System.getProperty("java.home"), tool, ADVICE);
    }
}
