package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A listing")
class ListingsTest {
    @Test
    @DisplayName("is as wide as its longest line as the reader sees it")
    void longest() {
        assertThat(Listings.withColumns("<pre class=\"rouge\">ab\n<span>a</span> &lt; $1</pre>"))
            .isEqualTo("<pre class=\"rouge\" style=\"--columns:6\">ab\n<span>a</span> &lt; $1</pre>");
    }

    @Test
    @DisplayName("is not widened by a line that has to be broken anyway")
    void tooLong() {
        assertThat(Listings.withColumns("<pre>abc\n" + "x".repeat(131) + "</pre>")).contains("--columns:3");
    }

    @Test
    @DisplayName("notes each line's indentation, even inside a comment, unless it is a transcript")
    void lines() {
        var transcript = "<code data-lang=\"jshell\">a\n  b</code>";

        assertThat(Listings.withLines(transcript)).isEqualTo(transcript);
        assertThat(Listings.withLines("<code data-lang=\"java\"><span class=\"cm\">/*\n  $1 */</span></code>")).isEqualTo("""
            <code data-lang="java"><span class="line" style="--indent:0"><span class="cm">/*</span>
            </span><span class="line" style="--indent:2">\
            <span class="cm"><span class="indent">  </span>$1 */</span></span></code>""");
    }

    @Test
    @DisplayName("names its file with the module, or with the folder if the file is in no module")
    void file() {
        assertThat(FileNames.title(Path.of("labs/take-it-to-work/src/main/java/shipping/Main.java")))
            .isEqualTo("`+Main.java+` in labs/take-it-to-work");
        assertThat(FileNames.title(Path.of("deploy/chart/values.yaml"))).isEqualTo("`+values.yaml+` in deploy/chart");
        assertThat(FileNames.title(Path.of("pom.xml"))).isEqualTo("`+pom.xml+`");
    }
}
