package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A backtick on a page")
class BackticksTest {
    @Test
    @DisplayName("is found in the text, but not in code")
    void found() {
        assertThat(Backticks.in("<p>`Raft&#8217;s <code>`a`</code></p><pre class=\"x\">run\n`lab`</pre><p>two Peer`s</p>"))
            .containsExactly("`Raft", "Peer`s");
    }
}
