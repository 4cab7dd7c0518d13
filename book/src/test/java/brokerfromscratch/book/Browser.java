package brokerfromscratch.book;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.RemoteWebDriver;

/** The Chromium that is installed, without a window, and as narrow as a phone. It opens files, and can reach no host. */
final class Browser implements AutoCloseable {
    private final ChromeDriverService service;
    private final RemoteWebDriver driver;

    /** @param profile an empty folder */
    Browser(Path profile) throws IOException {
        service = new ChromeDriverService.Builder().usingDriverExecutable(onPath("chromedriver").orElseThrow()).build();
        var options = new ChromeOptions().setBinary(chromium().orElseThrow()).addArguments("--headless", "--disable-gpu",
            "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
            "--user-data-dir=" + profile, "--disable-dev-shm-usage", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND",
            "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI");     // they only cost time
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");                    // Chromium has none for root
        }
        options.setExperimentalOption("mobileEmulation",
            Map.of("deviceMetrics", Map.of("width", 390, "height", 844, "pixelRatio", 1, "touch", false)));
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

    /** Opens a page, and returns the elements that match the CSS selector. */
    List<WebElement> open(Path page, String selector) {
        driver.get(page.toUri().toString());
        return driver.findElements(By.cssSelector(selector));
    }

    Object run(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Returns the errors of scripts and of missing files since the last call. */
    List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::getMessage).toList();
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
