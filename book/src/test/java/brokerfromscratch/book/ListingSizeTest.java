package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import brokerfromscratch.browser.Browser;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("In a window of 1,440 pixels,")
@EnabledIf(value = "brokerfromscratch.browser.Browser#isInstalled",
    disabledReason = "pages are tested in a browser only if chromium and chromedriver are on the PATH")
@Tag("long")
class ListingSizeTest {
    private static final Path SITE = Path.of(System.getProperty("book.root"), "book/target/site").toAbsolutePath().normalize();

    private static Browser browser;

    @BeforeAll
    static void start(@TempDir Path profile) throws IOException {
        browser = Browser.withWindow(profile, 1_440, 900);
    }

    @AfterAll
    static void end() {
        browser.close();
    }

    @ParameterizedTest(name = "{1} in {0}")
    @CsvSource({"chapters/33-own-disk.html, .your-turn", "chapters/37-own-replication.html, .challenge-task",
        "chapters/29-two-sites.html, li", "parts/i-questions.html, details"})
    @DisplayName("a listing of up to 100 columns has at least 13 pixels in a box or a list, and the prose there stays narrow")
    void nested(String page, String box) {
        assertThat(browser.open(SITE.resolve(page), box + " pre")).isNotEmpty();

        assertThat(browser.run("""
            document.querySelectorAll('article details').forEach(details => details.open = true);
            const all = selector => [...document.querySelectorAll(`article ${arguments[0]} ${selector}`)];
            const isSmall = style => style.getPropertyValue('--columns') <= 100 && parseFloat(style.fontSize) < 13;
            const small = all('.listingblock > .content > pre').filter(pre => isSmall(getComputedStyle(pre)));
            const wide = all('p:not(.remark)').filter(paragraph => paragraph.offsetWidth > 640);
            return [...small, ...wide].map(element => element.textContent);""", box)).asInstanceOf(LIST).isEmpty();
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(1_440L);
    }
}
