package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.browser.Browser;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WrapsDriver;

/** Reloads a browser's window, and opens the notes window of a deck. */
final class BrowserWindows {
    private BrowserWindows() {}

    /** The notes window. Outside of {@link #onSlide}, the browser acts on the projector's window. */
    record Notes(WebDriver driver, String projector, String notes) implements AutoCloseable {
        /** Runs these steps in the frame that shows the current slide. */
        void onSlide(Runnable steps) {
            driver.switchTo().window(notes);
            try {
                Browser.eventually(() -> driver.switchTo().frame(driver.findElement(By.cssSelector("#current-slide iframe"))));
                steps.run();
            } finally {
                driver.switchTo().window(projector);
            }
        }

        @Override
        public void close() {
            driver.switchTo().window(notes).close();
            driver.switchTo().window(projector);
        }
    }

    static void reload(Browser browser) {
        driverOf(browser).navigate().refresh();
    }

    static Notes openNotes(Browser browser) {
        var driver = driverOf(browser);
        var projector = driver.getWindowHandle();
        browser.actions().sendKeys("s").perform();
        Browser.eventually(() -> assertThat(driver.getWindowHandles()).hasSize(2));
        browser.run("open('', 'reveal.js - Notes').document.close()");      // or the driver waits for ever for it to load
        var notes = driver.getWindowHandles().stream().filter(each -> !each.equals(projector)).findFirst().orElseThrow();
        return new Notes(driver, projector, notes);
    }

    private static WebDriver driverOf(Browser browser) {
        return ((WrapsDriver) browser.run("return document.body")).getWrappedDriver();
    }
}
