package brokerfromscratch.lab.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("lab book")
class BookCommandTest {
    private static final Path BOOK = Path.of("../../../book");

    @Test
    @DisplayName("opens a chapter or another page by its name, and lists the chapters for any other word")
    void page() throws IOException {
        assertThat(BookCommand.page("clients", BOOK)).isEqualTo("chapters/10-clients.html");
        assertThat(BookCommand.page("take-it-to-work", BOOK)).isEqualTo("take-it-to-work.html");
        assertThatThrownBy(() -> BookCommand.page("../book/index", BOOK)).hasMessageContaining("there is no chapter");
    }

    @Test
    @DisplayName("opens our answer to a task, and lists the chapter's tasks after a wrong name")
    void answer() {
        var tasks = Pieces.read(BOOK.resolveSibling("solutions/31-38-own-broker")).tasks();

        assertThat(BookCommand.anchorOf("originalOf", "chapters/33-own-disk.html", tasks)).isEqualTo("#answer-original");
        assertThatThrownBy(() -> BookCommand.anchorOf("fits", "chapters/33-own-disk.html", tasks))
            .hasMessageContaining("commitEntry, findEntries");
    }
}
