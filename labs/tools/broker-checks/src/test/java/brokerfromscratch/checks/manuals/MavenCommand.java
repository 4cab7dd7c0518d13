package brokerfromscratch.checks.manuals;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A call of {@code mvn} from the repository's root, as a manual prints it. */
record MavenCommand(String line) {
    static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

    /** Returns this command with more arguments. An option that it already has gets the new value. */
    MavenCommand with(String arguments) {
        return new MavenCommand(line + " " + arguments);
    }

    /** Describes each module, profile and test of this command that doesn't exist. */
    Stream<String> missing() {
        return Stream.of(missingModules(), missingProfiles(), missingTests()).flatMap(names -> names)
            .map(name -> name + " in: " + line);
    }

    private Stream<String> missingModules() {
        return selected().filter(module -> !module.exists() || !project().builds(module, profiles()))
            .map(module -> "no module " + ROOT.relativize(module.folder()));
    }

    private Stream<String> missingProfiles() {
        return profiles().stream().filter(id -> !project().hasProfile(id) && selected().noneMatch(pom -> pom.hasProfile(id)))
            .map(id -> "no profile " + id);
    }

    private Stream<String> missingTests() {
        return lastValues("-Dtest=").stream().filter(test -> !sourcesFor(test).has(test)).map(test -> "no test " + test);
    }

    /** A single test must be in a selected module. A pattern may be meant for the modules that {@code -am} adds. */
    private TestSources sourcesFor(String test) {
        return test.contains("*") ? TestSources.ALL
            : TestSources.below(selected().map(module -> module.folder().resolve("src/test")));
    }

    private Pom project() {
        return new Pom(ROOT).resolve(lastValues("-f ").stream().findFirst().orElse(""));
    }

    private Stream<Pom> selected() {
        var modules = lastValues("-pl ");
        return modules.isEmpty() ? Stream.of(project()) : modules.stream().map(project()::resolve);
    }

    private List<String> profiles() {
        return values("-P").flatMap(List::stream).toList();
    }

    private List<String> lastValues(String option) {
        return values(option).reduce(List.of(), (earlier, later) -> later);
    }

    /** Returns the comma-separated values for each use of an option. */
    private Stream<List<String>> values(String option) {
        return Pattern.compile(" " + option + "(\\S+)").matcher(line.replaceAll("[\"']", "")).results()
            .map(use -> List.of(use.group(1).split(",")));
    }
}
