package brokerfromscratch.style;

import static org.assertj.core.api.Assertions.assertThat;

import com.puppycrawl.tools.checkstyle.Checker;
import com.puppycrawl.tools.checkstyle.ConfigurationLoader;
import com.puppycrawl.tools.checkstyle.DefaultLogger;
import com.puppycrawl.tools.checkstyle.api.AutomaticBean.OutputStreamOptions;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Checkstyle")
class StyleTest {
    private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
    /** Starters are generated, and then they are a learner's. */
    private static final Pattern STARTER = Pattern.compile("labs/\\d[^/]*/src/main/.*");

    @Test
    @DisplayName("accepts every source that is newer than its rules")
    void newerSources() throws Exception {
        var older = olderFiles();
        var sources = Stream.of(".mvn", "book", "labs", "mini-broker", "solutions")
            .flatMap(folder -> sourcesIn(ROOT.resolve(folder).toFile()))
            .filter(file -> !older.contains(nameOf(file)) && !STARTER.matcher(nameOf(file)).matches()).toList();

        assertThat(sources).isNotEmpty();
        assertThat(violations(sources)).isEmpty();
    }

    @Test
    @DisplayName("finds a violation of each rule")
    void rules(@TempDir Path folder) throws Exception {
        var source = Files.createDirectories(folder.resolve("src/test")).resolve("LogManager.java");
        Files.writeString(source, """
            import java.util.*;
            import java.util.List;
            import java.lang.String;
            import lombok.Data;
            class LogManager {
                static final int limit = 1;
                int Size;
                static record Entry(int offset) {}
                interface Reader { public void read(); }
                void Append(final int Count) { var Next = 1; Thread.sleep(1); }
            }
            \t//""" + "-".repeat(130));

        assertThat(String.join("", violations(List.of(source.toFile())))).contains("[FileTabCharacter]", "[LineLength]",
            "[AvoidStarImport]", "[UnusedImports]", "[RedundantImport]", "[IllegalImport]", "[TypeName]", "[MethodName]",
            "[MemberName]", "[ParameterName]", "[LocalVariableName]", "[ConstantName]", "[RedundantModifier]", "[record]",
            "[final]", "[sleep]");
    }

    private static List<String> violations(List<File> sources) throws Exception {
        var report = new ByteArrayOutputStream();
        var checker = new Checker();
        checker.setModuleClassLoader(Checker.class.getClassLoader());
        checker.configure(ConfigurationLoader.loadConfiguration("checkstyle.xml", name -> null));
        checker.addListener(new DefaultLogger(report, OutputStreamOptions.NONE));
        var count = checker.process(sources);
        return count == 0 ? List.of() : report.toString(StandardCharsets.UTF_8).lines().map(line -> "\n" + line).toList();
    }

    private static Set<String> olderFiles() throws IOException {
        var list = new Properties();
        try (var reader = Files.newBufferedReader(Path.of("older-files.properties"))) {
            list.load(reader);
        }
        return Set.copyOf(List.of(list.getProperty("older.files").split(",")));
    }

    private static Stream<File> sourcesIn(File file) {
        var files = file.getName().matches("target|node_modules|\\.lab") ? null : file.listFiles();
        return files == null ? Stream.of(file).filter(one -> one.getName().endsWith(".java"))
            : Stream.of(files).flatMap(StyleTest::sourcesIn);
    }

    private static String nameOf(File file) {
        return ROOT.relativize(file.toPath()).toString().replace('\\', '/');
    }
}
