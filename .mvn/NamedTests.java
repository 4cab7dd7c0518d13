import java.io.File;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Fails the build if a name in {@code -Dtest} fits no source. Otherwise, a misspelled name would run nothing, and succeed. */
final class NamedTests {
    public static void main(String[] arguments) {
        var sources = sourcesIn(new File(".")).map(file -> file.getPath().replace('\\', '/')).toList();
        for (var name : System.getenv("NAMED_TESTS").strip().split("\\s*,\\s*")) {
            var path = name.replaceFirst("(\\.java|\\.class)?([#$].*)?$", "").replace("**/", "");
            var pattern = Pattern.compile(".*/" + path.replace("*", ".*").replace('?', '.') + "\\.java");
            var isClass = !path.isEmpty() && !name.startsWith("!") && !name.startsWith("%regex");
            if (isClass && sources.stream().noneMatch(pattern.asMatchPredicate())) {
                System.err.println("-Dtest: there is no test " + name);
                System.exit(1);
            }
        }
    }

    private static Stream<File> sourcesIn(File file) {
        var isSkipped = file.getName().matches("target|\\..+") || file.toPath().endsWith("src/main");
        var files = isSkipped ? null : file.listFiles();
        return files == null ? Stream.of(file) : Stream.of(files).flatMap(NamedTests::sourcesIn);
    }
}
