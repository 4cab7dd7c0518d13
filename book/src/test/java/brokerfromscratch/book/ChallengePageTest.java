package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.browser.Browser;
import brokerfromscratch.playground.Playground;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The test answers the page's requests itself, so it does not need the compiled brokers. */
@DisplayName("On a phone, a challenge")
@EnabledIf(value = "brokerfromscratch.browser.Browser#isInstalled",
    disabledReason = "the challenges are tested only if chromium and chromedriver are on the PATH")
@Tag("long")
class ChallengePageTest {
    private static final Path SITE = Path.of(System.getProperty("book.root"), "book/target/site").toAbsolutePath().normalize();
    private static final String SHOWN = ".challenge:not([hidden]) ";
    private static final String ASKING_ENGINE =
        "window.asked = []; window.playgroundEngine = text => new Promise(answer => asked.push({text, answer}))";

    @TempDir
    private static Path profile;
    private static Browser browser;
    private final Playground playground = new Playground();

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.withWindow(profile, 390, 664);
    }

    @AfterEach
    void noErrors() {
        assertThat(browser.errors()).isEmpty();
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
    }

    @AfterAll
    static void end() {
        browser.close();
    }

    @Test
    @DisplayName("fills the first screen of the book, with one button that is in view")
    void firstScreen() {
        var buttons = open("index.html", ".challenge button").stream().filter(WebElement::isDisplayed).toList();

        assertThat(buttons).extracting(WebElement::getAccessibleName).containsExactly("Send a record");
        assertThat(buttons.get(0).getRect().y + buttons.get(0).getRect().height).isLessThanOrEqualTo(664);
        assertThat(browser.run("return document.querySelector('.board').innerText")).asString()
            .doesNotContain("leader", "controller", "sync", "acks");
    }

    @Test
    @DisplayName("is won with the keyboard in its chapter, plays the same moves with another setting, and stays won")
    void winAndReplay() {
        open("chapters/13-replication.html", "body");
        press(".pause");
        press("[aria-label='Broker 1']");
        focused().sendKeys(Keys.ARROW_DOWN);
        focused().sendKeys(Keys.ENTER);
        await(".sentence", "You cut broker 1 off");
        assertThat(focused().getAccessibleName()).isEqualTo("Broker 1");
        press(".main");
        await(".sentence", "The producer sends the record a");
        press(".next-event");
        await(".sentence", "Broker 1 stores a");
        assertThat(browser.run("return location.hash")).isEqualTo("#challenge=acks-1&seed=1&moves=isolate-1,send,step");

        press(".pause");
        await(".outcome", "You did it");
        press(".outcome button");
        await(".prompt", "played again");
        press(".skip-ahead");
        await(".outcome", "With acks=all, these moves miss the goal");
        assertThat(open("playground.html", ".tabs .is-won[data-name=acks-1]")).hasSize(1);
    }

    @Test
    @DisplayName("skips to its win, shows that together with the picture, and hands the focus to the next challenge")
    void skipToWin() {
        open("playground.html", "body");
        browser.run("location.hash = 'challenge=one-kill&moves=kill-2,send'");
        await(".prompt", "Time stands still");
        press(".skip-ahead");
        await(".outcome", "The moves in this link reach the goal");
        assertThat(List.of(".board .screen", ".outcome")).allMatch(part -> isInView(SHOWN + part));

        press(".outcome a");
        await(".kicker", "Two leaders");
        assertThat(focused().getAccessibleName()).isEqualTo("Send a record");
    }

    @Test
    @DisplayName("with consumers is opened by the front page's link, and the way to the other board is in view on both")
    void consumers(@TempDir Path copy) throws IOException {
        // The link wakes the brokers before this test can stand in for them, and a site without any hides the buttons.
        Files.writeString(copyWithoutBrokers(copy), "playgroundBrokers = {code: `const answer = () => '{}'`}");
        browser.open(copy.resolve("index.html"), "a[href='playground.html#consumers']").get(0).sendKeys(Keys.ENTER);
        browser.awaitText(SHOWN + ".goal", "Restart a consumer");
        assertThat(List.of(SHOWN + ".main", "[aria-label=Replication] .series")).allMatch(ChallengePageTest::isInView);

        browser.click("[aria-label=Replication] .series");
        browser.awaitText(SHOWN + ".goal", "Kill a broker");
        assertThat(isInView("[aria-label=Consumers] .series")).isTrue();
    }

    @Test
    @DisplayName("isn't won by opening somebody's link, and keeps its moves in the address when the reader comes back to its tab")
    void borrowedWin() {
        open("playground.html", "body");
        browser.run("location.hash = 'challenge=twice&moves=lose-response,send,wait'");
        await(".outcome", "The moves in this link reach the goal");

        browser.run("['one-kill', 'twice'].forEach(name => document.querySelector(`.tabs [data-name=${name}]`).click())");

        assertThat(browser.texts(".tabs .is-won[data-name=twice]")).isEmpty();
        assertThat(browser.run("return location.hash")).asString().contains("moves=lose-response,send");
    }

    @Test
    @DisplayName("is still the reader's own after a reload, so the win that follows is saved")
    void reload(@TempDir Path copy) throws IOException {
        Files.writeString(copyWithoutBrokers(copy).resolveSibling("engine.js"), ASKING_ENGINE);    // it survives the reload
        browser.open(copy.resolve("playground.html"), "body");
        browser.run("localStorage.removeItem('playground-won-one-kill'); location.hash = 'challenge=one-kill&moves=kill-2'");
        await(".sentence", "kill");
        press(".main");
        await(".sentence", "The producer sends");

        browser.run("window.isOld = true; location.reload()");
        Browser.eventually(() -> assertThat(browser.run("return !window.isOld && document.readyState")).isEqualTo("complete"));
        await(".prompt", "Time stands still");
        press(".skip-ahead");

        await(".outcome", "You did it");
        assertThat(browser.run("return localStorage.getItem('playground-won-one-kill')")).isEqualTo("yes");
    }

    @Test
    @DisplayName("shows a win that an earlier release has saved")
    void releasedWin() {
        open("index.html", "body");
        browser.run("localStorage.setItem('playground-won-keep-reading', 'yes')");

        assertThat(open("playground.html", ".tabs .is-won[data-name=keep-reading]")).hasSize(1);
    }

    @Test
    @DisplayName("loses a message that is clicked on its way")
    void clickedMessage() {
        open("playground.html", "body");
        browser.run("location.hash = 'challenge=free&moves=send,step'");
        await(".screen", "copy a");
        browser.click(SHOWN + "[aria-label='The copy of a for broker 2']");
        browser.click(SHOWN + ".menu [value=drop-1-2]");
        await(".sentence", "You lose the copy of a for broker 2");
    }

    @Test
    @DisplayName("shows its first button without scrolling; on a small laptop, it also shows each hint")
    void fits(@TempDir Path otherProfile) throws IOException {
        var tooLow = """
            return [...document.querySelectorAll('.challenge')].filter(challenge => {
              document.querySelector(`.tabs [data-name=${challenge.dataset.name}]`)?.click();
              return [...challenge.querySelectorAll('.hints li')].some(() => {
                challenge.querySelector('.hint').click();
                return challenge.querySelector(arguments[0]).getBoundingClientRect().bottom + scrollY > innerHeight;
              });
            }).map(challenge => challenge.dataset.name)""";
        open("playground.html", "body");
        assertThat(browser.run(tooLow, ".main")).isEqualTo(List.of());
        try (var laptop = Browser.withWindow(otherProfile, 1366, 650)) {
            for (var page : List.of("index.html", "playground.html")) {
                laptop.open(SITE.resolve(page), "body");
                assertThat(laptop.run(tooLow, page.equals("index.html") ? ".main" : ".advice")).isEqualTo(List.of());
            }
        }
    }

    @Test
    @DisplayName("opens the game in an address, undoes its last move, and shows a wrong address only as an error")
    void addresses() {
        open("playground.html", "body");
        browser.run("location.hash = 'challenge=twice&moves=lose-response,send,wait'");
        await(".outcome", "The moves in this link reach the goal");
        press(".undo");
        await(".sentence", "The network will lose the next response");

        browser.run("location.hash = 'challenge=twice&moves=<i id=intruder>'");
        await(".trouble", "a move that does not exist");
        assertThat(browser.texts("#intruder")).isEmpty();
    }

    @Test
    @DisplayName("shows its solution as a recording if the site has no brokers")
    void withoutBrokers() {
        open("chapters/20-idempotence.html", "body");
        browser.run("window.playgroundEngine = () => Promise.reject(new Error('no brokers'))");
        browser.run("document.querySelector('.main').click()");

        browser.awaitText(".no-engine", "so here is a recording");
        browser.run("document.querySelector('.solution .player').dispatchEvent(new KeyboardEvent('keydown', {key: 'End'}))");
        browser.awaitText(".solution .now", "the same record twice");
    }

    @Test
    @DisplayName("says that its brokers cannot be reached, and tries again at the next move")
    void unreachable(@TempDir Path copy) throws IOException {
        var brokers = copyWithoutBrokers(copy);
        var send = browser.open(copy.resolve("index.html"), SHOWN + ".main").get(0);
        send.click();
        browser.awaitText(".trouble", "cannot be reached");

        Files.writeString(brokers, "playgroundBrokers = {code: `const answer = () => JSON.stringify({error: 'reached again'})`}");
        send.click();

        browser.awaitText(".trouble", "reached again");
        assertThat(browser.errors()).allMatch(error -> error.contains("brokers.js - Failed to load"));
    }

    /** Copies the front page and the playground with their theme, and returns the path of the missing script. */
    private static Path copyWithoutBrokers(Path copy) throws IOException {
        for (var page : List.of("index.html", "playground.html")) {
            Files.copy(SITE.resolve(page), copy.resolve(page));
        }
        var brokers = copy.resolve("theme/brokers.js");
        Trees.copy(SITE.resolve("theme"), brokers.getParent());
        Files.delete(brokers);
        return brokers;
    }

    private static List<WebElement> open(String page, String selector) {
        var found = browser.open(SITE.resolve(page), selector);
        browser.run(ASKING_ENGINE);
        return found;
    }

    private static boolean isInView(String selector) {
        return (Boolean) browser.run("""
            const {top, bottom, left, right} = document.querySelector(arguments[0]).getBoundingClientRect();
            return top >= document.querySelector('.top').offsetHeight && bottom <= innerHeight && left >= 0 && right <= innerWidth
            """, selector);
    }

    private static WebElement focused() {
        return (WebElement) browser.run("return document.activeElement");
    }

    private static void press(String button) {
        ((WebElement) browser.run("return document.querySelector(arguments[0])", SHOWN + button)).sendKeys(Keys.ENTER);
    }

    /** Answers requests until this part of the challenge has this text. */
    private void await(String part, String text) {
        Browser.eventually(() -> {
            if (browser.run("return asked[0]?.text") instanceof String request) {
                browser.run("asked.shift().answer(arguments[0])", playground.answer(request));
            }
            assertThat(browser.run("return document.querySelector(arguments[0]).textContent", SHOWN + part)).asString()
                .contains(text);
        });
    }
}
