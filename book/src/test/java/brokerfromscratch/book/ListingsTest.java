package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The width of a listing")
class ListingsTest {
    @Test
    @DisplayName("is its longest line as the reader sees it")
    void longest() {
        assertThat(Listings.withColumns("<pre class=\"rouge\">ab\n<span>a</span> &lt; $1</pre>"))
            .isEqualTo("<pre class=\"rouge\" style=\"--columns:6\">ab\n<span>a</span> &lt; $1</pre>");
    }

    @Test
    @DisplayName("leaves out a line that has to be broken anyway")
    void tooLong() {
        assertThat(Listings.withColumns("<pre>abc\n" + "x".repeat(131) + "</pre>")).contains("--columns:3");
    }
}
