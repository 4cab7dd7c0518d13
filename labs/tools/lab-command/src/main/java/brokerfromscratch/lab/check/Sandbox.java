package brokerfromscratch.lab.check;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.LabException;
import com.sun.security.auth.module.UnixSystem;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/**
 * Confines somebody else's code with bubblewrap. It sees the JDK, the system's libraries, {@code /bin/sh} for pausing a broker,
 * and the paths that are added here. It has no variables, no terminal, and only a loopback of its own. All its processes end
 * with the first one, or with this JVM. Immutable.
 *
 * <p>The code can put links into a writable folder, so <b>never open a file there</b>, other than a new one. It can't replace
 * the folder itself, or any other path that is added here, because each is a mount point.
 */
public final class Sandbox {

    /** For the learner's own code, and for trusted code. */
    public static final Sandbox NONE = new Sandbox(null, new TreeMap<>());

    /** Where the confined process finds its standard input and output. Its own are empty, and go to its standard error. */
    static final List<String> PIPES = List.of("/proc/self/fd/3", "/proc/self/fd/4");

    /** Also provides what any computer has in {@code /etc}: a name for the loopback, and one for the user. */
    private static final String START = """
        exec "$@" 3<&0 4>&1 0</dev/null 1>&2 5<<HOSTS 6<<NAMES 7<<USERS
        127.0.0.1 localhost
        ::1 localhost
        HOSTS
        hosts: files
        passwd: files
        NAMES
        student:x:%d:0::/tmp:/bin/sh
        USERS
        """;
    private static final Pattern INCLUDE = Pattern.compile("(?m)^\\s*include\\s+(/.*\\S)");
    private static final Pattern FORBIDDEN = Pattern.compile("namespace|uid map|RTM_NEW");
    private static final String ALLOW_NAMESPACES =
        "Allow user namespaces for bwrap; on Ubuntu, an administrator does that with an AppArmor profile.";
    private static final Pattern LACKS_FILE = Pattern.compile("(?i)no ?such ?file|could not open|java\\.security|FileNotFound");
    private static final String CHOOSE_ANOTHER_JDK =
        "It needs files outside its folder. Set JAVA_HOME to a JDK that doesn't, such as Eclipse Temurin.";
    private static final String READ = "--ro-bind-try";
    private static final String WRITE = "--bind";
    private static final List<String> ISOLATION = List.of("--unshare-all", "--cap-drop", "ALL", "--new-session",
        "--die-with-parent", "--hostname", "localhost", "--setenv", "LC_ALL", "C.UTF-8", "--proc", "/proc", "--dev", "/dev",
        "--tmpfs", "/tmp", "--ro-bind-data", "5", "/etc/hosts", "--ro-bind-data", "6",
        "/etc/nsswitch.conf", "--ro-bind-data", "7", "/etc/passwd");
    private static final List<String> SYSTEM = List.of("/bin/sh", "/etc/ld.so.cache", "/lib", "/lib64", "/usr/lib", "/usr/lib64");
    /** For {@code --die-with-parent}, the parent is the thread that has started the process. This one never ends. */
    private static final Executor PARENT = Executors.newSingleThreadExecutor(task -> {
        var thread = new Thread(task, "sandboxes");
        thread.setDaemon(true);
        return thread;
    });

    private final Path bwrap;                           // null for none
    private final SortedMap<Path, String> mounts;       // a folder comes before its content

    private Sandbox(Path bwrap, SortedMap<Path, String> mounts) {
        this.bwrap = bwrap;
        this.mounts = mounts;
    }

    /**
     * Returns a sandbox in which Java has just started.
     *
     * @throws LabException with the reason and the remedy, if this computer has none
     */
    public static Sandbox find() throws IOException {
        return find(System.getenv().getOrDefault("PATH", ""));
    }

    static Sandbox find(String searchPath) throws IOException {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new LabException("it needs Linux.");
        }
        var bwrap = bwrapIn(searchPath).orElseThrow(() ->
            new LabException("bubblewrap isn't installed. Install it, for example with: sudo apt install bubblewrap"));
        var sandbox = new Sandbox(bwrap, new TreeMap<>()).reading(SYSTEM.stream().map(Path::of).toList());
        var refusal = sandbox.whyFails(List.of("/bin/sh", "-c", ":"));
        if (refusal.isPresent()) {
            throw new LabException("bubblewrap fails (%s).%s".formatted(refusal.get(),
                FORBIDDEN.matcher(refusal.get()).find() ? " " + ALLOW_NAMESPACES : ""));
        }
        var withJava = sandbox.reading(jdk());
        // A JVM reads its security settings only when it needs them, as it does to make a temporary file.
        var failure = withJava.whyFails(Processes.java("-XshowSettings:security:providers", "-version"));
        if (failure.isPresent()) {
            throw new LabException("this JDK doesn't start in it (%s).%s".formatted(failure.get(),
                LACKS_FILE.matcher(failure.get()).find() ? " " + CHOOSE_ANOTHER_JDK : ""));
        }
        return withJava;
    }

    /** Runs a command in this sandbox, and returns its reason if it fails. */
    private Optional<String> whyFails(List<String> command) throws IOException {
        var trial = Processes.run(builder(command, Path.of("/")));
        return trial.exitCode() == 0 ? Optional.empty() : Optional.of(trial.output().lines().filter(line -> !line.isBlank())
            .min(Comparator.comparing(line -> !line.matches(".*(Error|Exception).*"))).orElse("exit code " + trial.exitCode()));
    }

    private static Optional<Path> bwrapIn(String searchPath) {
        return Arrays.stream(searchPath.split(File.pathSeparator)).map(folder -> Path.of(folder, "bwrap"))
            .filter(Path::isAbsolute).filter(Files::isExecutable).findFirst();
    }

    /** A distribution keeps parts of its JDK elsewhere, such as the settings in {@code /etc}, and links to or includes them. */
    private static Set<Path> jdk() throws IOException {
        var home = Path.of(System.getProperty("java.home"));
        var paths = new TreeSet<Path>();
        addWithLinks(home, paths);
        var settings = home.resolve("conf/security/java.security");
        var text = Files.exists(settings) ? Files.readString(settings, StandardCharsets.ISO_8859_1) : "";
        for (var included : INCLUDE.matcher(text).results().map(found -> found.group(1)).toList()) {
            addWithLinks(Path.of(included), paths);
        }
        paths.removeIf(path -> !path.equals(home) && SYSTEM.stream().anyMatch(path::startsWith));
        return paths;
    }

    /** Adds a file or folder, and whatever the links in it lead to, even through further links. */
    private static void addWithLinks(Path path, Set<Path> paths) throws IOException {
        if (!Files.exists(path) || paths.stream().anyMatch(path::startsWith)) {
            return;
        }
        paths.add(path);
        var real = path.toRealPath();
        try (var all = Files.walk(real)) {
            for (var link : all.filter(Files::isSymbolicLink).toList()) {
                addWithLinks(path.resolve(real.relativize(link)).resolveSibling(Files.readSymbolicLink(link)).normalize(), paths);
            }
        }
    }

    public boolean isOn() {
        return bwrap != null;
    }

    /** Returns a sandbox that can also read these files and folders, if they exist. */
    public Sandbox reading(Collection<Path> paths) {
        return with(paths, READ);
    }

    /** Returns a sandbox that can also change the content of this folder. */
    public Sandbox writing(Path folder) {
        return with(List.of(folder), WRITE);
    }

    private Sandbox with(Collection<Path> paths, String access) {
        var more = new TreeMap<>(mounts);
        paths.forEach(path -> more.put(path.toAbsolutePath().normalize(), access));
        return new Sandbox(bwrap, more);
    }

    /** Starts a confined program, which reads and writes {@link #PIPES}. */
    Process start(List<String> command, Path directory) throws IOException {
        var builder = builder(command, directory);
        try {
            return CompletableFuture.supplyAsync(() -> start(builder), PARENT).join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        }
    }

    private static Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ProcessBuilder builder(List<String> command, Path directory) {
        var words = new ArrayList<>(List.of("/bin/sh", "-c", START.formatted(new UnixSystem().getUid()), "sh", bwrap.toString()));
        words.addAll(ISOLATION);
        mounts.forEach((path, access) -> words.addAll(List.of(access, path.toString(), path.toString())));
        words.addAll(List.of("--remount-ro", "/", "--chdir", directory.toAbsolutePath().toString(), "--"));
        words.addAll(command);
        var builder = new ProcessBuilder(words).directory(new File("/"));
        builder.environment().clear();                  // bubblewrap's own process is visible inside, with its variables
        return builder;
    }

    /** Ends a confined program. Its first process ends after all others, and bubblewrap waits for that one. */
    static void end(Process process) {
        process.children().forEach(ProcessHandle::destroyForcibly);
        Processes.awaitOrKill(process, 2);
    }
}
