package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.browser.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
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

        var seen = new LinkedHashSet<Object>();
        for (int keys = browser.texts(".slides > section, .fragment").size(); keys > 0; keys--) {
            var id = browser.run("return Reveal.getCurrentSlide().id");
            seen.add(id);
            Browser.eventually(() -> assertThat(browser.run("return Reveal.getCurrentSlide().scrollHeight"))
                .as("height of %s", id).isEqualTo(720L));
            page.sendKeys(Keys.ARROW_RIGHT);
        }

        assertThat(seen).hasSameSizeAs(browser.texts(".slides > section")).startsWith("welcome", "plan").endsWith("end")
            .containsSequence((Object[]) someSlides.split(" "));
        assertThat(browser.run("return Reveal.getSlides().reduce((sum, slide) => sum + slide.dataset.timing / 60, 0)"))
            .isEqualTo(workshop.parts().stream().mapToLong(Workshop.Part::minutes).sum());
        assertThat(browser.texts(".pause time")).allMatch(time -> time.startsWith(", until "));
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
    @DisplayName("leaves the arrow keys to a slider that was reached with Tab")
    void sliderByKeyboard() {
        var slider = openSolution();
        browser.run("arguments[0].previousElementSibling.focus()", slider);

        browser.actions().sendKeys(Keys.TAB, Keys.ARROW_RIGHT, Keys.ARROW_RIGHT).perform();

        assertThat(slider.getDomProperty("value")).isEqualTo("2");
        assertThat(browser.run("return Reveal.getCurrentSlide().id")).isEqualTo(CHALLENGE);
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
