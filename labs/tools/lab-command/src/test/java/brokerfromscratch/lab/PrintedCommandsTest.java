package brokerfromscratch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The commands in the manuals and in the book")
class PrintedCommandsTest {
    /** A command fills a line or a piece of code. The probe is not typed: a container runs it without a shell. */
    private static final Pattern COMMAND = Pattern.compile(
        "(?:^(?:\\$ )?|`)((?:\\w+=\\S+ )?(?:\\./lab|mvn|java(?! @probe)|curl|docker|kubectl|helm|openssl) [^`]*)");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern ONLY_FOR_BASH = Pattern.compile(String.join("|",
        " -\\w[\\w-]*\\.",          // PowerShell splits -Dlab.jars at the dot
        " -\\w\\S*,",               // and rejects -Dtest=A,B
        " @",                       // @name is a variable
        " < ",                      // it cannot redirect the input
        " \\\\$",                   // it continues a line with another character
        "^\\w+="));                 // it cannot set a variable for one command

    @Test
    @DisplayName("have one spelling for bash and PowerShell")
    void pages() throws IOException {
        var pages = pagesIn(new File("../../..")).toList();
        var wrong = new ArrayList<String>();
        for (var page : pages) {
            Files.readAllLines(page.toPath()).stream().flatMap(PrintedCommandsTest::onlyForBash)
                .forEach(command -> wrong.add(page + ": " + command));
        }

        assertThat(pages).extracting(File::getName).contains("README.md", "TESTING.md", "index.adoc");
        assertThat(wrong).as("write each on one line, and put such arguments in double quotes").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mvn -Dlab.jars install", "Run `mvn test -Dtest=A,B`.", "java @jvm.options", "./lab jshell < a.jsh",
        "$ curl -s \\", "A=b ./lab demo"})
    @DisplayName("are rejected if PowerShell reads them differently")
    void rejected(String line) {
        assertThat(onlyForBash(line)).hasSize(1);
    }

    private static Stream<String> onlyForBash(String line) {
        return COMMAND.matcher(line).results().map(command -> command.group(1))
            .filter(command -> ONLY_FOR_BASH.matcher(QUOTED.matcher(command).replaceAll("")).find());
    }

    private static Stream<File> pagesIn(File file) {
        var children = file.getName().matches("target|src|node_modules|\\.\\w.*") ? null : file.listFiles();
        return children != null ? Stream.of(children).flatMap(PrintedCommandsTest::pagesIn)
            : Stream.of(file).filter(page -> page.getName().matches(".*\\.(md|adoc)"));
    }
}
