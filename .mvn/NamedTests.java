import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;

/**
 * Finds the names in {@code -Dtest} that run nothing: {@code NamedTests before|after START_MS REPORT}. Before the build, each
 * name must fit a source. After it, each must fit a test that was executed, according to Surefire's reports of this build.
 */
final class NamedTests {
    private static final String BROKER_CHECKS = "labs/tools/broker-checks";
    private static final Pattern NEEDS_MORE = Pattern.compile("@Tag\\(\"(differential|needs-apache|kubernetes)\"\\)");

    /** One name, such as {@code Segment*Test#append+read}. */
    private record Name(String text, Pattern type, Pattern method) {
        static Name of(String text) {
            var parts = text.split("#", 2);
            var type = parts[0].replaceFirst("(\\.java|\\.class)?(\\$.*)?$", "").replace("**/", "").replace('.', '/');
            var method = parts.length < 2 || parts[1].isEmpty() ? "*" : parts[1];
            return new Name(text, Pattern.compile("(.*/)?" + regex(type.isEmpty() ? "*" : type) + "(\\.java|\\$.*)?"),
                Pattern.compile("(" + regex(method).replace('+', '|') + ")([(\\[].*)?", Pattern.DOTALL));
        }

        private static String regex(String wildcards) {
            return wildcards.replaceAll("[^\\w*?+/]", "\\\\$0").replace("*", ".*").replace('?', '.');
        }

        boolean fits(String source) {
            return type.matcher(source).matches();
        }

        boolean fits(Case test) {
            return fits(test.type.replace('.', '/'));
        }
    }

    /** One test in a report. {@code skipped} is the reason why it was not executed. */
    private record Case(String type, String method, Optional<String> skipped) {}

    public static void main(String[] arguments) throws Exception {
        var files = filesIn(new File(".")).map(file -> file.getPath().replace('\\', '/').substring("./".length())).toList();
        var sources = files.stream().filter(file -> file.endsWith(".java") && file.contains("/src/test/")).sorted().toList();
        var cases = new ArrayList<Case>();
        for (var file : files) {
            if (file.matches(".*/TEST-.*\\.xml") && new File(file).lastModified() >= Long.parseLong(arguments[1])) {
                cases.addAll(casesIn(file));
            }
        }
        var complaints = new ArrayList<String>();
        for (var name : names(System.getenv("NAMED_TESTS"))) {
            var source = sources.stream().filter(name::fits).findFirst();
            if (source.isEmpty()) {
                complaints.add("-Dtest: there is no test " + name.text);
            } else if (arguments[0].equals("after")) {
                whyNotExecuted(name, source.get(), cases)
                    .ifPresent(why -> complaints.add("-Dtest: " + name.text + " was not executed. " + why));
            }
        }
        Files.writeString(Path.of(arguments[2]), String.join("\n", complaints));
    }

    /** {@code A#one+two} counts as two names. Exclusions and regular expressions are left to Surefire. */
    private static List<Name> names(String list) {
        return Stream.of(list.strip().split("\\s*,\\s*")).filter(name -> !name.matches("|[!%].*"))
            .flatMap(name -> Stream.of(name.substring(name.indexOf('#') + 1).split("\\+"))
                .map(method -> Name.of(name.substring(0, name.indexOf('#') + 1) + method)))
            .toList();
    }

    private static Optional<String> whyNotExecuted(Name name, String source, List<Case> cases) throws IOException {
        var ofType = cases.stream().filter(name::fits).toList();
        var named = ofType.stream().filter(test -> name.method.matcher(test.method).matches()).toList();
        if (named.stream().anyMatch(test -> test.skipped.isEmpty())) {
            return Optional.empty();
        }
        var skipped = (named.isEmpty() ? ofType.stream().filter(test -> test.method.isEmpty()) : named.stream())
            .flatMap(test -> test.skipped.stream()).findFirst();
        return Optional.of(skipped.isPresent() ? "It was skipped: " + skipped.get() : howToRun(name, source));
    }

    private static String howToRun(Name name, String source) throws IOException {
        var text = Files.readString(Path.of(source));
        var method = name.text.replaceFirst("[^#]*#?", "");
        if (method.matches("\\w+") && !text.contains(" " + method + "(")) {
            return source + " has no such method.";
        } else if (!name.text.contains("*") && !text.matches("(?s).*(@\\w*Test|\\bextends ).*")) {
            return source + " has no tests.";
        } else if (NEEDS_MORE.matcher(text).find()) {
            return "It needs more than this repository; its command is in labs/tools/LONG-TESTS.md.";
        } else if (source.startsWith("labs/31-38")) {
            return "It needs a broker to judge. Run it with: ./lab author stages";
        }
        return "Run it with: mvn -pl %s -am verify \"-Dtest=%s\"".formatted(moduleThatRuns(source), name.text);
    }

    /** The checks of a lab run in its finished layer, unless they need higher layers. */
    private static String moduleThatRuns(String source) {
        var folder = source.substring(0, source.indexOf("/src/test/"));
        if (!folder.matches("labs/\\d\\d-.*")) {
            return folder;
        }
        var needsHigherLayers = names(System.getenv("HIGHER_CHECKS")).stream().anyMatch(name -> name.fits(source));
        return needsHigherLayers ? BROKER_CHECKS : folder.replace("labs/", "solutions/");
    }

    private static List<Case> casesIn(String report) throws Exception {
        var nodes = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new File(report))
            .getElementsByTagName("testcase");
        var cases = new ArrayList<Case>();
        for (var i = 0; i < nodes.getLength(); i++) {
            var test = (Element) nodes.item(i);
            var skipped = Optional.ofNullable((Element) test.getElementsByTagName("skipped").item(0));
            cases.add(new Case(test.getAttribute("classname"), test.getAttribute("name"), skipped.map(NamedTests::reason)));
        }
        return cases;
    }

    private static String reason(Element skipped) {
        return (skipped.getAttribute("message") + "\n" + skipped.getTextContent()).strip().lines().findFirst().orElse("");
    }

    /** Of a folder {@code target}, only Surefire's reports are needed. */
    private static Stream<File> filesIn(File file) {
        if (file.getName().equals("target")) {
            return filesIn(new File(file, "surefire-reports"));
        }
        var files = file.getName().matches("\\..+") ? null : file.listFiles();
        return files == null ? Stream.of(file) : Stream.of(files).flatMap(NamedTests::filesIn);
    }
}
