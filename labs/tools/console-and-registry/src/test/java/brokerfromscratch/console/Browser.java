package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.given;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.remote.RemoteWebDriver;

/** The Chromium that is installed, without a window. It can reach nothing but 127.0.0.1. Elements are named by CSS selectors. */
final class Browser implements AutoCloseable {
    private final ChromeDriverService service;
    private final RemoteWebDriver driver;

    Browser() throws IOException {
        service = new ChromeDriverService.Builder().usingDriverExecutable(onPath("chromedriver").orElseThrow()).build();
        var options = new ChromeOptions().setBinary(chromium().orElseThrow()).addArguments("--headless", "--no-sandbox",
            "--disable-gpu", "--disable-dev-shm-usage", "--disable-background-networking", "--no-proxy-server",
            "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI",     // they only cost time
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--window-size=1280,860");
        try {
            service.start();
            driver = new RemoteWebDriver(service.getUrl(), options, false);
        } catch (WebDriverException e) {
            service.stop();
            throw e;
        }
    }

    static boolean isInstalled() {
        return chromium().isPresent() && onPath("chromedriver").isPresent();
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

    void open(String url) {
        driver.get(url);
    }

    void click(String selector) {
        eventually(() -> driver.findElement(By.cssSelector(selector + ":enabled")).click());
    }

    void fill(String selector, String text) {
        driver.executeScript("document.querySelector(arguments[0]).value = arguments[1]", selector, text);
    }

    void confirm() {
        driver.switchTo().alert().accept();
    }

    List<String> texts(String selector) {
        var texts = driver.executeScript("return [...document.querySelectorAll(arguments[0])].map(e => e.textContent)", selector);
        return ((List<?>) texts).stream().map(String::valueOf).toList();
    }

    void awaitText(String selector, String part) {
        eventually(() -> assertThat(texts(selector)).as(selector).anyMatch(text -> text.contains(part), part));
    }

    /** Clicks, and returns the time until an element has another text. The page measures it, so the driver's time is left out. */
    Duration clickAndAwaitChange(String button, String selector) {
        driver.executeScript("""
            const text = () => document.querySelector(arguments[0])?.textContent;
            const before = text();
            window.changed = new Promise(done => addEventListener('click', click =>
              new MutationObserver(() => text() && text() !== before && done(performance.now() - click.timeStamp))
                .observe(document.body, {childList: true, subtree: true}), {once: true}));""", selector);
        click(button);
        return Duration.ofMillis(((Number) driver.executeScript("return window.changed")).longValue());
    }

    static void eventually(ThrowingRunnable assertion) {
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
