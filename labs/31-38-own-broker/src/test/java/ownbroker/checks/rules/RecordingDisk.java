package ownbroker.checks.rules;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Loads your classes with a stand-in for {@code Disk}, through which the journal does all its work. The stand-in reports each
 * {@code force}, so a test can tell what a power loss would leave. It also throws where the real one would end the process.
 */
final class RecordingDisk implements BeforeEachCallback, AfterEachCallback {
    private static final String STAND_IN = """
        package ownbroker;

        public final class Disk {
            public static java.util.function.Consumer<String> onAction;

            interface Action {
                void run() throws java.io.IOException;
            }

            static void runOrStop(Action action) {
                try {
                    action.run();
                } catch (java.io.IOException e) {
                    throw new java.io.UncheckedIOException("the broker would stop, as if the disk had failed: " + e, e);
                }
                onAction.accept(new Throwable().getStackTrace()[1].getMethodName());
            }
        }
        """;
    /** The stand-in's class files by name. It's compiled here, because as a source file it would hide your own class. */
    private static final Map<String, byte[]> CLASSES = new HashMap<>();

    private ClassLoader usual;
    private Runnable onForce = () -> { };

    /** Returns a folder that always has the journal of this one as it was at the last {@code force} from now on. */
    Path keepForced(Path data, Path forced) {
        onForce = () -> {
            try {
                Files.write(forced.resolve("journal"), Files.readAllBytes(data.resolve("journal")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        return forced;
    }

    /** After this, no {@code force} reaches the folder of {@link #keepForced}. */
    void losePower() {
        onForce = () -> { };
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, ReflectiveOperationException {
        Yours.need("Journal", "force");
        if (CLASSES.isEmpty()) {
            compileStandIn();
        }
        usual = Thread.currentThread().getContextClassLoader();
        var loader = new WithStandIn(usual);
        Consumer<String> onAction = method -> {
            if (method.equals("force")) {
                onForce.run();
            }
        };
        loader.loadClass("ownbroker.Disk").getField("onAction").set(null, onAction);
        Thread.currentThread().setContextClassLoader(loader);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (usual != null) {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    private static void compileStandIn() throws IOException {
        var folder = Files.createTempDirectory("stand-in");
        var source = Files.writeString(folder.resolve("Disk.java"), STAND_IN);
        ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", folder.toString(), source.toString());
        for (var name : new String[] {"Disk", "Disk$Action"}) {
            CLASSES.put("ownbroker." + name, Files.readAllBytes(folder.resolve(name + ".class")));
            Files.delete(folder.resolve(name + ".class"));
        }
        Files.delete(source);
        Files.delete(folder);
    }

    /** Defines your classes again, so that they are linked to the stand-in. Breakpoints in them still work. */
    private static final class WithStandIn extends ClassLoader {
        WithStandIn(ClassLoader usual) {
            super(usual);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("ownbroker.") || name.startsWith("ownbroker.checks.")) {
                return super.loadClass(name, resolve);
            }
            var loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            var bytes = CLASSES.containsKey(name) ? CLASSES.get(name) : bytesOf(name);
            return defineClass(name, bytes, 0, bytes.length);
        }

        private byte[] bytesOf(String name) throws ClassNotFoundException {
            try (var in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                return in.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
