package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.browser.Browser;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

@DisplayName("On a phone, the site")
@EnabledIf(value = "brokerfromscratch.browser.Browser#isInstalled",
    disabledReason = "pages are tested in a browser only if chromium and chromedriver are on the PATH")
@Tag("long")
class ReadingTest {
    private static final Path SITE = Path.of(System.getProperty("book.root"), "book/target/site").toAbsolutePath().normalize();
    private static final Path CHAPTER_02 = SITE.resolve("chapters/02-segments.html");
    private static final Path CHAPTER_31 = SITE.resolve("chapters/31-own-topics.html");
    private static final Path CHAPTER_38 = SITE.resolve("chapters/38-own-failures.html");
    /** A short page that only {@link #hitsFor} opens. */
    private static final Path ASKING = SITE.resolve("further-reading.html");

    @TempDir
    private static Path profile;
    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.phone(profile);
    }

    @AfterEach
    void noErrors() {
        browser.run("localStorage.clear()");
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    static void end() {
        browser.close();
    }

    @Test
    @DisplayName("keeps the steps folded in the next chapter, and opens one for a key or a link")
    void folding() {
        browser.open(CHAPTER_38, ".fold-steps").get(0).sendKeys(Keys.ENTER);
        var steps = browser.open(CHAPTER_02, ".fold-step");
        assertThat(steps).isNotEmpty().allMatch(WebElement::isDisplayed);
        assertThat(visibleRequirements()).isEmpty();

        steps.get(0).sendKeys(Keys.SPACE);
        assertThat(visibleRequirements()).containsExactly("must-scan-all");

        browser.run("location.hash = 'must-index-time'");
        eventually(() -> assertThat(visibleRequirements()).contains("must-index-time").doesNotContain("must-cut-crc"));
    }

    @Test
    @DisplayName("shows the questions of folded steps, and opens their answers")
    void questions() {
        browser.open(CHAPTER_38, ".fold-steps").get(0).click();
        var questions = browser.open(SITE.resolve("chapters/12-word-count.html"), ".folded details");
        assertThat(questions).hasSizeGreaterThan(3).allMatch(WebElement::isDisplayed);

        var last = questions.get(questions.size() - 1);
        last.findElement(By.tagName("summary")).sendKeys(Keys.ENTER);

        assertThat(last.findElement(By.className("content")).isDisplayed()).isTrue();
        assertThat(visibleRequirements()).isEmpty();
    }

    @Test
    @DisplayName("opens a guided way and its folded step for a heading that the search has found")
    void guidedWay() {
        browser.open(CHAPTER_38, ".fold-steps").get(0).click();
        var field = browser.open(CHAPTER_31, "#search").get(0);
        assertThat(browser.run("return document.querySelector('.folded .guided').checkVisibility()")).isEqualTo(false);

        field.sendKeys("A client from the future");
        eventually(() -> assertThat(strings("return [...document.querySelectorAll('#found a')].map(a => a.hash)"))
            .startsWith("#a-client-from-the-future"));
        field.sendKeys(Keys.ENTER);

        eventually(() -> assertThat(browser.run("""
            const heading = document.querySelector('.guided :target');
            return heading?.checkVisibility() && Math.abs(heading.getBoundingClientRect().top) < innerHeight / 2;"""))
            .isEqualTo(true));
    }

    @Test
    @DisplayName("shows one pace until the reader asks for the others, and remembers that")
    void paces() {
        var ofOtherPaces = ".guided, .design, .your-turn :is(.piece-number, .copies .copy), .lab th:nth-child(4)";
        assertThat(browser.open(CHAPTER_31, ofOtherPaces)).hasSizeGreaterThan(8).noneMatch(WebElement::isDisplayed);

        browser.open(CHAPTER_38, ".paces input").get(0).sendKeys(Keys.SPACE);
        assertThat(browser.open(CHAPTER_31, ofOtherPaces)).allMatch(WebElement::isDisplayed);

        browser.open(CHAPTER_38, ".paces input").get(0).sendKeys(Keys.SPACE);
        assertThat(browser.open(CHAPTER_31, ofOtherPaces)).noneMatch(WebElement::isDisplayed);
    }

    @Test
    @DisplayName("remembers that the reader has opened a guided way, and fits all pieces into its width")
    void guidedChoice() {
        browser.open(CHAPTER_38, ".paces input").get(0).sendKeys(Keys.SPACE);
        browser.open(CHAPTER_31, ".guided:not([open]) > summary").get(0).sendKeys(Keys.ENTER);
        browser.open(CHAPTER_02, "h1");

        assertThat(browser.open(CHAPTER_31, ".guided")).hasSizeGreaterThan(2)
            .allMatch(way -> way.getDomAttribute("open") != null);
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
    }

    @Test
    @DisplayName("copies the imports of a piece, or only its new lines")
    void copying() {
        var piece = Pieces.read(Path.of(System.getProperty("book.root"), PieceBlocks.MODULE)).named(31, "listen");
        var buttons = browser.open(CHAPTER_31, "#piece-listen .copy");
        browser.run("document.querySelector('.paces').click(); document.querySelector('.guided').open = true");
        browser.run("window.copied = []; navigator.clipboard.writeText = async text => copied.push(text)");

        buttons.forEach(button -> button.sendKeys(Keys.ENTER));

        assertThat(strings("return copied")).map(text -> text.lines().toList())
            .containsExactly(piece.addedImports(), piece.added());
    }

    @Test
    @DisplayName("scrolls a transcript instead of the page, and lets the keyboard reach it")
    void transcript() {
        var transcript = browser.open(CHAPTER_02, "pre:has([data-lang=console])").get(0);

        assertThat(browser.run("return arguments[0].scrollWidth > arguments[0].clientWidth", transcript)).isEqualTo(true);
        eventually(() -> assertThat(transcript.getDomAttribute("tabindex")).isEqualTo("0"));
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
    }

    @Test
    @DisplayName("continues a wrapped line of code to the right of its beginning, and copies the listing unchanged")
    void hangingIndent() {
        browser.open(SITE.resolve("chapters/12-word-count.html"), "h1");

        var hangs = strings("""
            return [...document.querySelectorAll('code[data-lang=java] .line')].flatMap(line => {
              const boxes = [...line.querySelectorAll(':scope > :not(.indent)')].flatMap(token => [...token.getClientRects()]);
              return boxes.filter(box => box.top > boxes[0].bottom - 2).map(box => box.left > boxes[0].left);
            });""");

        assertThat(hangs).isNotEmpty().containsOnly("true");
        assertThat(browser.run("""
            const code = document.querySelector('code[data-lang=java]');
            getSelection().selectAllChildren(code);
            return getSelection().toString() === code.textContent;""")).isEqualTo(true);
    }

    @Test
    @DisplayName("opens its menu at the current chapter and its sections")
    void menu() {
        browser.open(CHAPTER_38, ".open-course").get(0).click();

        eventually(() -> assertThat(browser.run("""
            const {top, bottom} = document.querySelector('#course li:has(.sections)').getBoundingClientRect();
            return top > 0 && bottom <= innerHeight;""")).isEqualTo(true));
    }

    @Test
    @DisplayName("keeps the reader's place while the menu is opened and closed")
    void menuKeepsThePlace() {
        browser.open(CHAPTER_02, ".open-course");
        browser.run("scrollTo({top: 3000, behavior: 'instant'}); document.querySelector('.open-course').click()");

        browser.actions().sendKeys(Keys.ENTER).perform();           // Close has the focus

        assertThat(browser.run("return [scrollY, document.querySelector('#course').offsetHeight]")).isEqualTo(List.of(3000L, 0L));
    }

    @Test
    @DisplayName("opens a page by the name in its address, even if Enter comes before the index")
    void earlyEnter() {
        browser.open(CHAPTER_02, "#search").get(0).sendKeys("playground\n");

        eventually(() -> assertThat(browser.run("return location.href")).asString().endsWith("/playground.html"));
    }

    @Test
    @DisplayName("finds a term however it is spelled: first in the glossary, then where it is taught")
    void search() {
        var hits = hitsFor("Zero copy");

        assertThat(hits).first().asString().endsWith("glossary.html#zero-copy");
        assertThat(hits).element(1).asString().contains("06-fetch.html#");
    }

    @ParameterizedTest
    @CsvSource({"auto.offset.reset", "session.timeout.ms", "request.timeout.ms"})
    @DisplayName("finds a client's setting in the book, before a longer name and before a manual that only mentions it")
    void searchForSetting(String name) {
        for (var question : List.of(name, "What does `" + name + "` do?", "consumer " + name + "=1")) {
            assertThat(hitsFor(question)).as(question).first().asString().doesNotContain("/manuals/");
            assertThat(browser.texts("#found li:first-child mark")).as(question).contains(name);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        SESSION.TIMEOUT.MS default                          | glossary.html#session-timeout
        spring.kafka.consumer.properties.session.timeout.ms | glossary.html#session-timeout
        broker.session.timeout.ms default                   | SETTINGS.html#broker.session.timeout.ms
        is acks=all slow?                                   | glossary.html#acks
        kafka-consumer-groups                               | CLIENTS.html#row-kafka-consumer-groups
        bin/kafka-consumer-groups.sh --describe             | CLIENTS.html#row-kafka-consumer-groups
        how do I use kafka-topics.bat?                      | CLIENTS.html#row-kafka-topics
        import grades.csv into moodle                       | RESULTS.html#
        Address already in use                              | errors.html#bindexception
        Invalid cluster.id in: /data/meta.properties        | errors.html#inconsistentclusterid
        """)
    @DisplayName("finds the entry for a setting, a tool or an error first, whatever surrounds its name")
    void entryComesFirst(String question, String entry) {
        assertThat(hitsFor(question)).first().asString().contains(entry);
    }

    @Test
    @DisplayName("stays in place while the reader searches")
    void searchDoesNotScroll() {
        browser.open(CHAPTER_31, "body");
        browser.run("scrollTo(0, 5000)");

        focused().sendKeys("/watermark");
        browser.awaitText("#found a", "watermark");
        focused().sendKeys(Keys.ARROW_DOWN, Keys.ARROW_UP, Keys.ESCAPE);

        assertThat(browser.run("return scrollY")).isEqualTo(5000L);
    }

    @Test
    @DisplayName("says that its search couldn't be loaded, and tries again for Enter")
    void searchRecovers(@TempDir Path copy) throws IOException {
        Trees.copy(SITE.resolve("theme"), copy.resolve("theme"));
        Files.delete(copy.resolve("theme/search-index.js"));
        var field = browser.open(Files.copy(SITE.resolve("preface.html"), copy.resolve("preface.html")), "#search").get(0);
        field.sendKeys("watermark");
        browser.awaitText("#found", "couldn't be loaded");

        Files.copy(SITE.resolve("theme/search-index.js"), copy.resolve("theme/search-index.js"));
        field.sendKeys(Keys.ENTER);

        browser.awaitText("#found a", "watermark");
        assertThat(browser.errors()).allMatch(error -> error.contains("search-index.js - Failed to load"));
    }

    @Test
    @DisplayName("keeps the ticks of a checklist after a link and Back")
    void checklist() {
        var checklist = browser.open(SITE.resolve("chapters/19-high-availability.html"), ".checklist").get(0);
        checklist.findElements(By.tagName("input")).get(1).sendKeys(Keys.SPACE);
        checklist.findElement(By.cssSelector("a[href*=runbooks]")).sendKeys(Keys.ENTER);
        browser.awaitText("h1", "Runbooks");

        browser.back();

        Browser.eventually(() -> assertThat(browser.texts(".checklist label:has(:checked)")).singleElement().asString()
            .contains("min.insync.replicas"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        what do I do about consumer lag?  | OPERATIONS.html
        commitEntry                       | 33-own-disk.html#task-
        proxies                           | labs/README.html
        qaurkus                           | TESTING.html#quarkus
        xylophone proxy                   | labs/README.html
        how large should segment.bytes be | SETTINGS.html#segment.bytes
        """)
    @DisplayName("has the answer among five hits in spite of small words, an ending, a typo or an unknown word")
    void question(String question, String answer) {
        assertThat(hitsFor(question).stream().limit(5)).anyMatch(href -> href.contains(answer));
    }

    @Test
    @DisplayName("opens a file of the tour at its method, and fits it into its width")
    void tour() {
        browser.open(SITE.resolve("manuals/solutions/README.html"), "a[href$=FrameReader-next]").get(0).sendKeys(Keys.ENTER);

        eventually(() -> assertThat(browser.run("""
            const line = document.querySelector('.line:has(:target)');
            return line?.getBoundingClientRect().top < innerHeight ? line.textContent : 'not at a method';""")).asString()
            .contains("ByteBuffer next()"));
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
    }

    @Test
    @DisplayName("finds a setting, and opens its manual at its row")
    void setting() {
        var field = browser.open(CHAPTER_38, "#search").get(0);
        field.sendKeys("replacement.directory.id");
        eventually(() -> assertThat(strings("return [...document.querySelectorAll('#found mark')].map(mark => mark.textContent)"))
            .contains("replacement.directory.id"));

        field.sendKeys(Keys.ENTER);

        eventually(() -> assertThat(browser.run("""
            const top = document.querySelector('tr:target')?.getBoundingClientRect().top;
            return top > 0 && top < innerHeight / 2 ? location.href : 'not at a row';""")).asString()
            .endsWith("SETTINGS.html#replacement.directory.id"));
    }

    @Test
    @DisplayName("gives the book at least half of the places for a word that the manuals use, too")
    void notDrowned() {
        assertThat(hitsFor("listeners")).anyMatch(href -> href.endsWith("SETTINGS.html#row-listeners"))
            .filteredOn(href -> !href.contains("/manuals/")).hasSizeGreaterThanOrEqualTo(6);
    }

    @Test
    @DisplayName("fits each manual into its width")
    void manuals() throws IOException {
        for (var manual : Manuals.read(Path.of(System.getProperty("book.root"))).all()) {
            browser.open(SITE.resolve(manual.target()), "h1");

            assertThat(browser.run("return document.documentElement.scrollWidth")).as(manual.name()).isEqualTo(390L);
        }
    }

    /** Returns the addresses of the hits. The page stays open for the next question, because building its index takes seconds. */
    private static List<String> hitsFor(String question) {
        if (!ASKING.toUri().getPath().equals(browser.run("return decodeURIComponent(location.pathname)"))) {
            browser.open(ASKING.toUri() + "?find=broker");
            browser.awaitText("#found a", "broker");
        }
        return strings("""
            const [field, found] = document.querySelectorAll('#search, #found');
            const shown = new Promise(done => new MutationObserver(done).observe(found, {childList: true}));
            field.value = arguments[0];
            field.dispatchEvent(new Event('input'));
            return shown.then(() => [...found.querySelectorAll('a')].map(a => a.href));""", question);
    }

    private static WebElement focused() {
        return (WebElement) browser.run("return document.activeElement");
    }

    private static List<String> visibleRequirements() {
        return strings("return [...document.querySelectorAll('[id^=must-]')].filter(a => a.offsetParent).map(a => a.id)");
    }

    private static List<String> strings(String script, Object... arguments) {
        return ((List<?>) browser.run(script, arguments)).stream().map(String::valueOf).toList();
    }

    private static void eventually(Runnable assertion) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion::run);
    }
}
