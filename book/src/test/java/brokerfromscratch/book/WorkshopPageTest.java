package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.browser.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.PointerInput;

@DisplayName("On the published site, a workshop's deck")
@EnabledIf(value = "brokerfromscratch.browser.Browser#isInstalled",
    disabledReason = "pages are tested in a browser only if chromium and chromedriver are on the PATH")
@Tag("long")
class WorkshopPageTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Path DECKS = ROOT.resolve("book/target/site/slides");
    private static final String CHALLENGE = "first-kill-common";
    private static final int KEYS_PER_SCRIPT = 25;

    /** Describes the slide before each press of the right arrow. A request to the driver for each key would take minutes. */
    private static final String PRESS_RIGHT = """
        const slides = [];
        while (slides.length < arguments[0]) {
          const slide = Reveal.getCurrentSlide();
          for (let frames = slide.querySelector('.challenges') ? 3 : 0; frames > 0; frames--) {
            await new Promise(requestAnimationFrame);      // a board draws itself after it has appeared
          }
          const lacksEnd = slide.matches('.pause') && !slide.querySelector('time').textContent.startsWith(', until ');
          slides.push({id: slide.id, height: slide.scrollHeight, lacksEnd});
          document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowRight', keyCode: 39, bubbles: true}));
          await null;                                      // lets a recording follow its fragments
        }
        return slides""";

    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.desktop();
        assertThat(PlaygroundEngine.isCompiled()).as("the compiled brokers; add -Pplayground").isTrue();
    }

    @AfterAll
    static void end() {
        browser.close();
    }

    @ParameterizedTest
    @CsvSource({"storage, step-1b-02 solution-1-02 break-2", "applications, step-1-10 solution-1-10 break-4",
        "first-service, bug-1-team test-1-team fix-1-team", "operations, given-operators step-3-26 solution-3-26",
        "scratch, failure-original-33 task-original-33 answer-original-33"})
    @DisplayName("leads from the welcome to the end with the right arrow, in the minutes of its timetable, and each slide fits")
    void rightArrow(String name, String someSlides) {
        var workshop = Workshop.read(ROOT, name, new Problems()).orElseThrow();
        var page = browser.open(DECKS.resolve(name + ".html"), "body").get(0);
        browser.awaitText(".ready .present h1", workshop.title());
        browser.run("Reveal.configure({history: false})");        // Chromium refuses so many new addresses in a row
        page.sendKeys(Keys.ARROW_RIGHT);
        assertThat(browser.run("return Reveal.getCurrentSlide().id")).as("after a real key").isEqualTo("plan");
        browser.run("Reveal.slide(0)");

        var seen = new LinkedHashSet<Object>();
        for (int keys = browser.texts(".slides > section, .fragment").size(); keys > 0; keys -= KEYS_PER_SCRIPT) {
            for (var each : (List<?>) browser.run(PRESS_RIGHT, Math.min(keys, KEYS_PER_SCRIPT))) {
                var slide = (Map<?, ?>) each;
                seen.add(slide.get("id"));
                assertThat(slide.get("height")).as("height of %s", slide.get("id")).isEqualTo(720L);
                assertThat(slide.get("lacksEnd")).as("%s is a break without its end", slide.get("id")).isEqualTo(false);
            }
        }

        assertThat(seen).hasSameSizeAs(browser.texts(".slides > section")).startsWith("welcome", "plan").endsWith("end")
            .containsSequence((Object[]) someSlides.split(" "));
        assertThat(browser.run("return Reveal.getSlides().reduce((sum, slide) => sum + slide.dataset.timing / 60, 0)"))
            .isEqualTo(workshop.parts().stream().mapToLong(Workshop.Part::minutes).sum());
        assertThat(browser.run("return document.querySelector('.plan time').textContent")).isEqualTo("09:00");
        assertThat(browser.errors()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"scratch", "scratch-2", "scratch-3", "32-own-records-solutions", "35-own-groups-solutions"})
    @DisplayName("fits each slide, and a task in large type, although its text and code come from the chapter")
    void tasksFit(String name) {
        browser.open(DECKS.resolve(name + ".html"), "body");
        browser.awaitText(".ready .present h1", "");

        assertThat(browser.run("""
            return Reveal.getSlides().filter((slide, index) => {
              Reveal.slide(index);
              const sizes = [...slide.querySelectorAll('.task li, .task pre')].map(part => getComputedStyle(part).fontSize);
              return slide.scrollHeight > 720 || sizes.some(size => parseFloat(size) < 24);
            }).map(slide => slide.id).join(' ')""")).as("the slides that overflow or shrink").isEqualTo("");
        assertThat(browser.texts(".task .stub")).isNotEmpty().allMatch(stub -> stub.contains("Your turn: "));
    }

    @Test
    @DisplayName("prints one page per slide, with the same layout as on the screen")
    void handout() {
        var layoutOf = """
            const layoutOf = slide => [slide.id, slide.scrollHeight, ...[...slide.querySelectorAll('h1, h2, p, pre, table')]
              .map(part => `${getComputedStyle(part).fontSize} ${part.offsetTop}+${part.offsetHeight}`)].join(', ');
            """;
        browser.open(DECKS.resolve("33-own-disk-solutions.html"), "body");
        browser.awaitText(".ready .present h1", "");
        var onScreen = browser.run(layoutOf + "return Reveal.getSlides().map((slide, i) => (Reveal.slide(i), layoutOf(slide)))");

        openHandout("33-own-disk-solutions");

        assertThat(browser.runOnPaper(layoutOf + "return [...document.querySelectorAll('.pdf-page > section')].map(layoutOf)"))
            .isEqualTo(onScreen);
        assertThat(browser.texts(".fragment:not(.visible)")).isEmpty();
    }

    @Test
    @DisplayName("prints a recording's stills and a challenge's first picture, but not its solution")
    void handoutWithPlayers() {
        openHandout("clusters");

        var shown = "return [...document.querySelectorAll('%s')].map(part => part.checkVisibility())";
        assertThat((List<?>) browser.runOnPaper(shown.formatted(".still:not(.solution *) .scene"))).isNotEmpty()
            .allMatch(Boolean.TRUE::equals);
        assertThat((List<?>) browser.runOnPaper(shown.formatted(".board .scene"))).isNotEmpty().allMatch(Boolean.TRUE::equals);
        assertThat((List<?>) browser.runOnPaper(shown.formatted(".challenge .solution"))).allMatch(Boolean.FALSE::equals);
        assertThat(browser.runOnPaper("""
            return [...document.querySelectorAll('section')].filter(slide => slide.scrollHeight > 720)
              .map(slide => slide.id).join(' ')""")).as("the slides that overflow").isEqualTo("");
        assertThat(browser.errors()).isEmpty();
    }

    private static void openHandout(String name) {
        browser.open(DECKS.resolve(name + ".html").toUri() + "?print-pdf");
        browser.awaitText(".pdf-page h1", "");
    }

    @Test
    @DisplayName("of ours is built without a fault or a warning")
    void noProblems() {
        assertThat(DECKS).isDirectoryNotContaining("glob:**.problems.txt");
    }

    @Test
    @DisplayName("has challenges that play without a server")
    void challenge() {
        openChallenge();

        browser.click("section.present .main");

        browser.awaitText("section.present .main", "Kill broker 1");
    }

    @Test
    @DisplayName("has one game for the projector and the notes window, which a reload of the projector keeps")
    void notesWindow() {
        openSlideWith(".challenge");
        browser.click("section.present .pause");

        try (var notes = BrowserWindows.openNotes(browser)) {
            notes.onSlide(() -> {
                browser.awaitText("section.present .pause", "Play");
                browser.click("section.present .main");
            });
            browser.awaitText("section.present .sentence", "The producer sends");

            BrowserWindows.reload(browser);
            browser.awaitText("section.present .sentence", "The producer sends");
            browser.click("section.present .show-solution");
            notes.onSlide(() -> browser.click("section.present .player .next"));
            browser.awaitText("section.present .count", "2 of ");
        }
    }

    @Test
    @DisplayName("keeps the end of a break through a reload and a look at the next slide, until its time is clicked")
    void endOfBreak() {
        browser.open(DECKS.resolve("storage.html").toUri() + "#/break-2");
        browser.awaitText(".present time", "until");
        browser.run("sessionStorage.setItem(`break-start ${location.pathname}#break-2`, Date.now() - 5 * 60_000)");
        var fromNow = browser.texts(".present time");

        BrowserWindows.reload(browser);
        browser.awaitText(".present time", "until");
        var kept = browser.texts(".present time");
        browser.run("Reveal.next(); Reveal.prev()");

        assertThat(browser.texts(".present time")).isEqualTo(kept).isNotEqualTo(fromNow);
        browser.run("document.querySelector('.present time').click()");
        assertThat(browser.texts(".present time")).isNotEqualTo(kept);
    }

    @Test
    @DisplayName("keeps the step of a recording through a reload, and gives a slide's number a ground that no command hides")
    void stepAndNumber() {
        openSlideWith(".recording > .fragment");
        browser.run("Reveal.navigateFragment(1)");

        BrowserWindows.reload(browser);

        browser.awaitText(".ready .present .count", "3 of ");
        assertThat(browser.run("return location.hash")).as("an address for each step would trap Back").asString()
            .doesNotMatch(".*/\\d+");
        assertThat(browser.run("return getComputedStyle(document.querySelector('.slide-number')).backgroundColor"))
            .isEqualTo(browser.run("return getComputedStyle(document.body).backgroundColor"));
    }

    @Test
    @DisplayName("turns the page with the space bar after Escape has closed a menu that a click opened")
    void spaceAfterMenu() {
        openSlideWith(".challenge");
        browser.click("section.present .hotspots [aria-haspopup]");

        browser.actions().sendKeys(Keys.ESCAPE, Keys.SPACE).perform();

        assertThat(browser.texts("section.present .challenge, .menu:not([hidden])")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"MOUSE, 0, ARROW_RIGHT", "MOUSE, -200, PAGE_DOWN", "TOUCH, 0, PAGE_DOWN"})
    @DisplayName("turns the page with a key after a click, a drag or a tap on a solution's slider")
    void keysAfterSlider(PointerInput.Kind pointer, int dragY, Keys key) {
        var slider = openSolution();

        browser.actions().setActivePointer(pointer, pointer.name()).clickAndHold(slider).moveByOffset(0, dragY).release()
            .perform();
        Browser.eventually(() -> assertThat(slider.getDomProperty("value")).isNotEqualTo("0"));
        browser.actions().sendKeys(key).perform();

        assertThat(browser.run("return Reveal.getCurrentSlide().id")).isNotEqualTo(CHALLENGE);
    }

    @ParameterizedTest
    @CsvSource({"'', SPACE", ".player .next, ARROW_RIGHT", ".player .next, SPACE"})
    @DisplayName("turns the page with a key after a click on Solution, or in the solution")
    void keysAfterClick(String part, Keys key) {
        openSolution();
        if (!part.isEmpty()) {
            browser.click("section.present " + part);
        }

        browser.actions().sendKeys(key).perform();

        assertThat(browser.run("return Reveal.getCurrentSlide().id")).isNotEqualTo(CHALLENGE);
    }

    @Test
    @DisplayName("steps through a challenge's solution with the right arrow, and stays on its slide")
    void arrowInSolution() {
        var slider = openSolution();
        browser.run("arguments[0].closest('.player').focus()", slider);

        browser.actions().sendKeys(Keys.ARROW_RIGHT).perform();

        assertThat(slider.getDomProperty("value")).isEqualTo("1");
        assertThat(browser.run("return Reveal.getCurrentSlide().id")).isEqualTo(CHALLENGE);
    }

    @Test
    @DisplayName("leaves the arrow keys to a slider that was reached with Tab, but not Page Down")
    void sliderByKeyboard() {
        var slider = openSolution();
        browser.run("arguments[0].previousElementSibling.focus()", slider);

        browser.actions().sendKeys(Keys.TAB, Keys.ARROW_RIGHT, Keys.ARROW_RIGHT).perform();

        assertThat(slider.getDomProperty("value")).isEqualTo("2");
        assertThat(browser.run("return Reveal.getCurrentSlide().id")).isEqualTo(CHALLENGE);

        browser.actions().sendKeys(Keys.PAGE_DOWN).perform();

        assertThat(slider.getDomProperty("value")).isEqualTo("2");
        assertThat(browser.run("return Reveal.getCurrentSlide().id")).isNotEqualTo(CHALLENGE);
    }

    @Test
    @DisplayName("doesn't take a finger that drags a slider for a swipe to another slide")
    void sliderByFinger() {
        var slider = openSolution();

        browser.actions().setActivePointer(PointerInput.Kind.TOUCH, "finger").clickAndHold(slider).moveByOffset(60, 0)
            .moveByOffset(60, 0).release().perform();

        Browser.eventually(() -> assertThat(slider.getDomProperty("value")).isNotEqualTo("0"));
        assertThat(browser.run("return Reveal.getCurrentSlide().id")).isEqualTo(CHALLENGE);
    }

    /** Opens a small deck at its first slide with such an element. */
    private static void openSlideWith(String selector) {
        browser.open(DECKS.resolve("20-idempotence.html"), "body");
        browser.awaitText(".ready .present h1", "");
        browser.run("Reveal.slide(Reveal.getSlides().findIndex(slide => slide.querySelector(arguments[0])))", selector);
    }

    /** Shows a challenge's solution, and returns its slider. */
    private static WebElement openSolution() {
        openChallenge();
        browser.click("section.present .main");
        browser.click("section.present .show-solution");
        return (WebElement) browser.run("return document.querySelector('section.present .player input')");
    }

    private static void openChallenge() {
        browser.open("about:blank");                // a new anchor alone wouldn't reload the deck
        browser.open(DECKS.resolve("clusters.html").toUri() + "#/" + CHALLENGE);
    }
}
