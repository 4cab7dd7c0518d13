package brokerfromscratch.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.given;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.AddHasCdp;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.HttpCommandExecutor;
import org.openqa.selenium.remote.RemoteExecuteMethod;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.remote.http.HttpClient;

/**
 * The Chromium that is installed, without a window, for the tests of the console and of the book. Elements are named by CSS
 * selectors.
 */
public final class Browser implements AutoCloseable {
    private final ChromeDriverService service;
    private final RemoteWebDriver driver;

    private Browser(ChromeOptions options) throws IOException {
        service = new ChromeDriverService.Builder().usingDriverExecutable(onPath("chromedriver").orElseThrow()).build();
        options.setBinary(chromium().orElseThrow()).addArguments("--headless", "--disable-gpu", "--disable-quic",
            "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
            "--disable-dev-shm-usage", "--no-proxy-server",
            "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI");     // they only cost time
        try {
            service.start();
            var client = HttpClient.Factory.createDefault().createClient(service.getUrl());
            var executor = new HttpCommandExecutor(client, new AddHasCdp().getAdditionalCommands(), service.getUrl());
            driver = new RemoteWebDriver(executor, options);
        } catch (WebDriverException e) {
            service.stop();
            throw e;
        }
    }

    /** Starts a wide browser that can reach nothing but 127.0.0.1. */
    public static Browser desktop() throws IOException {
        return new Browser(new ChromeOptions().addArguments("--no-sandbox", "--window-size=1280,860",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"));
    }

    /**
     * Starts a browser that is as narrow as a phone. It opens files, and can reach no host.
     *
     * @param profile an empty folder
     */
    public static Browser phone(Path profile) throws IOException {
        return withWindow(profile, 390, 844);
    }

    /** The same, with room for a page of this size. */
    public static Browser withWindow(Path profile, int width, int height) throws IOException {
        var options = new ChromeOptions().addArguments("--user-data-dir=" + profile, "--host-resolver-rules=MAP * ~NOTFOUND");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");                    // Chromium has none for root
        }
        options.setExperimentalOption("mobileEmulation",
            Map.of("deviceMetrics", Map.of("width", width, "height", height, "pixelRatio", 1, "touch", false)));
        return new Browser(options);
    }

    /** On a build server, a missing browser is a failure, because nobody would notice the skipped tests. */
    public static boolean isInstalled() {
        var isInstalled = chromium().isPresent() && onPath("chromedriver").isPresent();
        if (!isInstalled && !System.getenv().getOrDefault("CI", "").isEmpty()) {
            throw new IllegalStateException("the variable CI is set, but chromium or chromedriver is not on the PATH");
        }
        return isInstalled;
    }

    private static Optional<File> chromium() {
        return Stream.of("chromium", "chromium-browser", "google-chrome", "chrome").flatMap(name -> onPath(name).stream())
            .findFirst();
    }

    private static Optional<File> onPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .flatMap(folder -> Stream.of(new File(folder, program), new File(folder, program + ".exe")))
            .filter(file -> file.isFile() && file.canExecute()).findFirst();
    }

    public void open(String url) {
        driver.get(url);
    }

    /** Opens a page, and returns the elements that match the selector. */
    public List<WebElement> open(Path page, String selector) {
        open(page.toUri().toString());
        return driver.findElements(By.cssSelector(selector));
    }

    public void back() {
        driver.navigate().back();
    }

    /** Don't leave the page with this script: if the page is gone before its answer, the driver may run it again on the next. */
    public Object run(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Runs a script while the page has its styles for paper. */
    public Object runOnPaper(String script) {
        emulateMedia("print");
        try {
            return run(script);
        } finally {
            emulateMedia("");
        }
    }

    private void emulateMedia(String media) {
        new RemoteExecuteMethod(driver).execute(AddHasCdp.EXECUTE_CDP,
            Map.of("cmd", "Emulation.setEmulatedMedia", "params", Map.of("media", media)));
    }

    /** Returns the errors of scripts and of missing files since the last call. */
    public List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::getMessage).toList();
    }

    public void click(String selector) {
        eventually(() -> driver.findElement(By.cssSelector(selector + ":enabled")).click());
    }

    /** Begins a sequence of pointer moves and keys. The keys go to whichever element has the focus. */
    public Actions actions() {
        return new Actions(driver);
    }

    public void fill(String selector, String text) {
        driver.executeScript("document.querySelector(arguments[0]).value = arguments[1]", selector, text);
    }

    public void confirm() {
        driver.switchTo().alert().accept();
    }

    public List<String> texts(String selector) {
        var texts = driver.executeScript("return [...document.querySelectorAll(arguments[0])].map(e => e.textContent)", selector);
        return ((List<?>) texts).stream().map(String::valueOf).toList();
    }

    public void awaitText(String selector, String part) {
        eventually(() -> assertThat(texts(selector)).as(selector).anyMatch(text -> text.contains(part), part));
    }

    /** Clicks, and returns the time until an element has another text. The page measures it, so the driver's time is left out. */
    public Duration clickAndAwaitChange(String button, String selector) {
        driver.executeScript("""
            const text = () => document.querySelector(arguments[0])?.textContent;
            const before = text();
            window.changed = new Promise(done => addEventListener('click', click =>
              new MutationObserver(() => text() && text() !== before && done(performance.now() - click.timeStamp))
                .observe(document.body, {childList: true, subtree: true}), {once: true}));""", selector);
        click(button);
        return Duration.ofMillis(((Number) driver.executeScript("return window.changed")).longValue());
    }

    public static void eventually(ThrowingRunnable assertion) {
        given().ignoreExceptionsInstanceOf(WebDriverException.class).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(200))
            .atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
    }

    @Override
    public void close() {
        try {
            driver.quit();
        } finally {
            service.stop();                 // its close() leaves chromedriver running
        }
    }
}
