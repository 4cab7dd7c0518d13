package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.course.LearnerCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A copy of the learner's classes that records their calls. Commands that compile the learner's code later do not change it. */
public final class RecordedCode {
    static final String CALLS = "calls.tsv";                // in the folder of each broker, and in the demo's for applications
    private static final String RECORDER = "brokerfromscratch.testkit.calls.RecordedMethods";

    private final WrittenMethods written;
    private final List<Path> classPath;
    private final SortedMap<String, String> sources = new TreeMap<>();

    /**
     * @param mine   must have some code of the learner's
     * @param copies the folder for the classes, which is emptied first
     */
    public RecordedCode(LearnerCode mine, Path copies) throws IOException, InterruptedException {
        this.written = WrittenMethods.of(mine);
        this.classPath = mine.classPath().stream().map(entry -> entry.equals(mine.folder()) ? copies : entry).toList();
        mine.lessons().keySet().forEach(lab -> sources.put(lab.lab(), Fingerprint.of(lab.sourceRoot())));
        copy(mine.folder(), copies);
        var arguments = Stream.concat(Stream.of(copies.toString()), written.forRecorder().stream()).toList();
        if (ChildProcess.run(ChildProcess.java(ChildProcess.joined(mine.classPath()), List.of(), RECORDER, arguments)) != 0) {
            throw new LabException("your classes cannot be prepared for recording; the reason is above");
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Folders.empty(to);
        try (var files = Files.walk(from)) {
            for (var file : files.skip(1).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    WrittenMethods written() {
        return written;
    }

    List<Path> classPath() {
        return classPath;
    }

    /** Returns the fingerprint of each lab whose code is the learner's, by its number. */
    public SortedMap<String, String> sources() {
        return sources;
    }

    /** Returns the command line of a broker that records all calls beside its server.properties. */
    Function<Path, List<String>> brokerWithAllCalls() {
        return properties ->
            BrokerJar.withOption("-Dlab.calls=" + properties.resolveSibling(CALLS), BrokerJar.of(classPath)).apply(properties);
    }

    /** The same for a broker that may run for hours: it records only the first call of each method. */
    public Function<Path, List<String>> brokerWithFirstCalls() {
        return BrokerJar.withOption("-Dlab.calls.first=true", brokerWithAllCalls());
    }

    /** Returns the classes in which these brokers have called a method of the learner's, by the number of their lab. */
    public SortedMap<String, List<String>> calledBy(List<Path> brokerFolders) throws IOException {
        var calls = new CallLog();
        for (int i = 0; i < brokerFolders.size(); i++) {
            calls.read(i + 1, brokerFolders.get(i).resolve(CALLS));
        }
        var called = new TreeMap<String, List<String>>();
        for (var lab : written.labs()) {
            var classes = written.in(lab).stream().filter(calls::has).map(WrittenMethods.Method::type).distinct().toList();
            if (!classes.isEmpty()) {
                called.put(lab.substring(0, 2), classes);
            }
        }
        return called;
    }
}
