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
    private static final String ANSWER = "asked.shift().answer(arguments[0]); await new Promise(done => setTimeout(done)); ";
    private static final String BORROWED_WIN = "This game from a link reaches the goal";

    @TempDir
    private static Path profile;
    /** A copy of the site whose pages ask this test from their first request on, so they can be reloaded. */
    @TempDir
    private static Path askingSite;
    private static Browser browser;
    private final Playground playground = new Playground();

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.withWindow(profile, 390, 664);
        Files.writeString(copyWithoutBrokers(askingSite).resolveSibling("engine.js"), ASKING_ENGINE);
    }

    /** All file: pages share one localStorage, so the next test would otherwise see this test's wins. */
    @AfterEach
    void forgetReader() {
        browser.run("localStorage.clear()");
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
        await(".outcome", BORROWED_WIN);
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
        await(".outcome", BORROWED_WIN);

        browser.run("['one-kill', 'twice'].forEach(name => document.querySelector(`.tabs [data-name=${name}]`).click())");

        assertThat(browser.texts(".tabs .is-won[data-name=twice]")).isEmpty();
        assertThat(browser.run("return location.hash")).asString().contains("moves=lose-response,send");
    }

    @Test
    @DisplayName("isn't won by finishing somebody's game, but is the reader's own once all its moves are undone")
    void finishedLink() {
        openAsNewReader("challenge=twice&moves=lose-response");
        await(".sentence", "The network will lose the next response");
        sendAndSkip();
        await(".outcome", BORROWED_WIN);
        assertThat(savedWin("twice")).isNull();

        click(".undo", ".undo");
        assertThat(hashAfterAnswers()).endsWith("moves=");
        choose("lose-response");
        sendAndSkip();

        await(".outcome", "You did it");
        assertThat(savedWin("twice")).isEqualTo("yes");
    }

    @Test
    @DisplayName("keeps its game in the address during a look at the solution, and is still the reader's own in another tab")
    void solutionAndOtherTab() {
        openAsNewReader("challenge=twice");
        choose("lose-response");
        click(".show-solution", ".player .next");
        var address = hashAfterAnswers();
        assertThat(address).contains("moves=lose-response");

        browser.open("about:blank");                       // like a new tab, the next entry of the history has no state
        browser.open(askingSite.resolve("playground.html").toUri() + address);
        await(".sentence", "The network will lose the next response");
        sendAndSkip();

        await(".outcome", "You did it");
        assertThat(savedWin("twice")).isEqualTo("yes");
    }

    @Test
    @DisplayName("keeps a game that the address doesn't show, through somebody's link and Back, and through a reload")
    void gameBesideTheAddress() {
        openAsNewReader("challenge=twice");
        choose("lose-response");
        browser.run("document.querySelector('.tabs [data-name=one-kill]').click()");
        browser.run("location.hash = 'challenge=twice&moves=send,wait'");
        await(".outcome", "Not yet");
        browser.back();
        await(".kicker", "Too careful");
        browser.run("location.hash = 'kafka'");
        hashAfterAnswers();

        BrowserWindows.reload(browser);

        await(".sentence", "The network will lose the next response");
        assertThat(hashAfterAnswers()).isEqualTo("#kafka");
        sendAndSkip();
        await(".outcome", "You did it");
    }

    @Test
    @DisplayName("resumes a hidden board's game only when it's chosen, and has it back after a link without moves")
    void hiddenGame() {
        openAsNewReader("challenge=twice");
        choose("lose-response");
        browser.run("location.hash = 'challenge=one-kill&moves=kill-2'");
        await(".sentence", "kill");

        BrowserWindows.reload(browser);
        assertThat(browser.run("return asked.map(each => each.text).join()")).asString().doesNotContain("lose-response");
        browser.run("document.querySelector('.tabs [data-name=twice]').click()");
        await(".sentence", "The network will lose the next response");
        browser.run("location.hash = 'kafka'");
        hashAfterAnswers();
        browser.run("location.hash = 'challenge=twice&seed=7&moves='");
        Browser.eventually(() -> assertThat(answerAndRead("JSON.stringify(history.state)")).contains("seed=7"));
        browser.back();

        await(".sentence", "The network will lose the next response");
    }

    @Test
    @DisplayName("goes on with a game as a reader's browser has stored it")
    void storedGame() {
        openAsNewReader("kafka");
        browser.run("""
            localStorage.setItem('playground-own-one-kill',
              'challenge=one-kill&seed=1&moves=kill-2\\nchallenge=one-kill&seed=1&moves=kill-2,send');
            history.replaceState({games: {'3 one-kill': 'challenge=one-kill&seed=1&moves=kill-2,send'}}, '')""");

        BrowserWindows.reload(browser);
        await(".prompt", "Time stands still");
        press(".skip-ahead");

        await(".outcome", "You did it");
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
        await(".outcome", BORROWED_WIN);
        press(".undo");
        await(".sentence", "The network will lose the next response");

        browser.run("location.hash = 'challenge=twice&moves=<i id=intruder>'");
        await(".trouble", "a move that does not exist");
        assertThat(browser.texts("#intruder")).isEmpty();

        browser.run("location.hash = 'challenge=thrice&moves=send'");
        browser.awaitText(".challenges > [role=alert]", "names a challenge that this page doesn’t have");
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

    /** Opens the playground in a new entry of the history, which holds no game. */
    private static void openAsNewReader(String address) {
        browser.open("about:blank");                       // a new anchor alone wouldn't load the page again
        browser.open(askingSite.resolve("playground.html").toUri() + "#" + address);
    }

    private static Object savedWin(String name) {
        return browser.run("return localStorage.getItem('playground-won-' + arguments[0])", name);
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

    private static void click(String... buttons) {
        browser.run("arguments[1].forEach(button => document.querySelector(arguments[0] + button).click())", SHOWN,
            List.of(buttons));
    }

    /** Stops time, and makes a move from whichever menu has it. */
    private void choose(String move) {
        browser.run("""
            const board = document.querySelector(arguments[0]);
            board.matches('.is-paused') || board.querySelector('.pause').click();
            [...board.querySelectorAll('.hotspots button')].map(hotspot => hotspot.click() ?? board.querySelector(arguments[1]))
              .find(item => item).click()""", SHOWN, ".menu [value=" + move + "]");
        assertThat(hashAfterAnswers()).endsWith(move);
    }

    private void sendAndSkip() {
        click(".main");
        await(".sentence", "The producer sends");
        click(".skip-ahead");
    }

    private String hashAfterAnswers() {
        return answerAndRead("location.hash");
    }

    /** Answers requests until this part of the challenge has this text. */
    private void await(String part, String text) {
        Browser.eventually(() ->
            assertThat(answerAndRead("document.querySelector('" + SHOWN + part + "').textContent")).contains(text));
    }

    /** Answers the requests that are waiting, and those that follow immediately, and then evaluates an expression in the page. */
    private String answerAndRead(String expression) {
        var script = "return [asked[0]?.text, " + expression + "]";
        var seen = (List<?>) browser.run(script);
        while (seen.getFirst() instanceof String request) {
            seen = (List<?>) browser.run(ANSWER + script, playground.answer(request));
        }
        return (String) seen.getLast();
    }
}
