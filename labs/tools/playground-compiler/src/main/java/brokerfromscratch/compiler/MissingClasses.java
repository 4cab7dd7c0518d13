package brokerfromscratch.compiler;

import java.util.List;
import org.teavm.extension.spi.substitution.SimpleSubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/**
 * Tells TeaVM to take these classes from the package {@code missing}, where each has the same simple name. If TeaVM has such a
 * class, too, ours is taken because this module is first on the class path.
 */
public final class MissingClasses extends SimpleSubstitutionPolicy {
    /** The JDK has no such class. But TeaVM renames the types that a class uses only if that class is a substitute, too. */
    static final String METHODS = "java.lang.Methods";

    private static final List<String> NAMES = List.of(
        METHODS,
        "java.io.StreamCorruptedException",
        "java.lang.ExceptionInInitializerError",
        "java.lang.invoke.VarHandle",
        "java.lang.reflect.RecordComponent",
        "java.net.InetAddress",
        "java.net.InetSocketAddress",
        "java.net.UnknownHostException",
        "java.nio.channels.GatheringByteChannel",
        "java.security.Principal",
        "java.util.Random",
        "java.util.SplittableRandom",
        "java.util.StringJoiner",
        "java.util.concurrent.ConcurrentLinkedQueue",
        "java.util.zip.CRC32C",
        "org.slf4j.LoggerFactory");

    @Override
    public void contribute(SubstitutionSink sink) {
        for (var name : NAMES) {
            sink.selectClasses(named(name))
                .replacePackage(name.substring(0, name.lastIndexOf('.')), getClass().getPackageName() + ".missing");
        }
    }
}
