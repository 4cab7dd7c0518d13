package minibroker.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.zip.ZipFile;

/**
 * Loads the broker from the jars inside of this jar, and prefers their classes to those of the project. So the broker and the
 * project each have their own kafka-clients, with its own native codecs. Renaming Kafka's packages could not do that: a native
 * library finds its Java class by name.
 *
 * <p>Only this package and SLF4J are shared, so that a test can call the cluster, and the project's logger gets the broker's
 * messages. There is one instance, because loading the classes takes longer than starting a broker.
 */
final class BrokerLoader extends ClassLoader {
    private static final String FOLDER = "/META-INF/mini-broker/";
    /** Each of these makes the JVM load hundreds of others. The broker and every client of Java need them all. */
    private static final List<String> SLOW_CLASSES = List.of("common.protocol.Errors", "common.protocol.ApiKeys",
        "common.requests.AbstractRequest", "common.requests.AbstractResponse");
    private static final List<String> LZ4_FACTORIES = List.of("net.jpountz.lz4.LZ4Factory", "net.jpountz.xxhash.XXHashFactory");
    private static BrokerLoader instance;

    static {
        registerAsParallelCapable();
    }

    private final List<ZipFile> jars = new ArrayList<>();
    private final List<String> hidden;

    private BrokerLoader() throws IOException {
        super("mini-broker", BrokerLoader.class.getClassLoader());
        var projectHasSlf4j = getParent().getResource("org/slf4j/Logger.class") != null;
        hidden = List.of("minibroker/testing/", projectHasSlf4j ? "org/slf4j/" : "org/slf4j/simple/");
        loadAhead(getParent());
        try (var names = new Scanner(BrokerLoader.class.getResourceAsStream(FOLDER + "jars.txt"), StandardCharsets.UTF_8)) {
            while (names.hasNext()) {
                jars.add(open(names.next()));
            }
        }
        loadAhead(this);
    }

    /** Nearly all of a start is the loading of classes, on one thread after the other. So other cores begin with the slowest. */
    private static void loadAhead(ClassLoader loader) {
        var thread = new Thread(() -> {
            try {
                for (var name : SLOW_CLASSES) {
                    Class.forName("org.apache.kafka." + name, true, loader);
                }
            } catch (ClassNotFoundException noClient) {
                // the project has no client of Java, so it needs none of them
            }
        }, "minibroker-classes");
        thread.setDaemon(true);
        thread.start();
    }

    static synchronized BrokerLoader get() {
        try {
            instance = instance == null ? new BrokerLoader() : instance;
            return instance;
        } catch (IOException e) {
            throw new UncheckedIOException("the broker cannot be unpacked into " + System.getProperty("java.io.tmpdir"), e);
        }
    }

    /**
     * Calls a method of the cluster module, whose classes only this loader has.
     *
     * @param target null for a static method
     */
    @SuppressWarnings("unchecked")                      // the caller knows the method
    static <T> T call(String className, String methodName, Object target, Object... arguments) {
        try {
            var methods = get().loadClass("brokerfromscratch.testkit." + className).getMethods();
            var method = List.of(methods).stream().filter(each -> each.getName().equals(methodName)).findFirst().orElseThrow();
            return (T) method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            var what = target == null ? "start" : "be repaired";
            throw new IllegalStateException("the cluster cannot " + what + ": " + e.getCause().getMessage(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("broken invariant: the jar has no " + className + "." + methodName, e);
        }
    }

    /** A jar can be read out of order only from a file. The system deletes that one, also if this JVM is killed. */
    private static ZipFile open(String name) throws IOException {
        try (var jar = BrokerLoader.class.getResourceAsStream(FOLDER + name)) {
            if (jar == null) {
                throw new IllegalStateException("mini-broker-junit was built without " + name
                    + ". Build it with: mvn \"-Dlab.jars\" -pl mini-broker/junit -am install");
            }
            var copy = Files.createTempFile("mini-broker-", ".jar");
            try (var out = Files.newOutputStream(copy)) {
                jar.transferTo(out);
            }
            return new ZipFile(copy.toFile(), ZipFile.OPEN_READ | ZipFile.OPEN_DELETE);
        }
    }

    /** Returns the jar from which a file is taken, or null if it is taken from the project. */
    private ZipFile jarWith(String path) {
        if (hidden.stream().anyMatch(path::startsWith)) {
            return null;
        }
        return jars.stream().filter(jar -> jar.getEntry(path) != null).findFirst().orElse(null);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            var loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            var path = name.replace('.', '/') + ".class";
            var jar = jarWith(path);
            if (jar == null) {
                return getParent().loadClass(name);
            }
            if (LZ4_FACTORIES.contains(name)) {
                loadNativeLz4();
            }
            try (var file = jar.getInputStream(jar.getEntry(path))) {
                var bytes = file.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    /** Outside the system's loader, lz4 uses its native library only if that is loaded already, and else sun.misc.Unsafe. */
    private void loadNativeLz4() {
        try {
            loadClass("net.jpountz.util.Native").getMethod("load").invoke(null);
        } catch (InvocationTargetException noLibraryForThisMachine) {
            // lz4 falls back on its Java code
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("broken invariant: lz4 has no Native.load", e);
        }
    }

    @Override
    public URL getResource(String path) {
        var jar = jarWith(path);
        try {
            return jar == null ? getParent().getResource(path)
                : URL.of(new URI("mini-broker", null, "/" + path, null), new Entry(jar, path));
        } catch (MalformedURLException | URISyntaxException e) {
            throw new IllegalStateException("broken invariant: every path makes a URL, but not " + path, e);
        }
    }

    /** Opens one file of a jar that has no path any more. */
    private static final class Entry extends URLStreamHandler {
        private final ZipFile jar;
        private final String path;

        Entry(ZipFile jar, String path) {
            this.jar = jar;
            this.path = path;
        }

        @Override
        protected URLConnection openConnection(URL address) {
            return new URLConnection(address) {
                @Override
                public void connect() {}

                @Override
                public InputStream getInputStream() throws IOException {
                    return jar.getInputStream(jar.getEntry(path));
                }
            };
        }
    }
}
