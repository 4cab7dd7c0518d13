package brokerfromscratch.lab.pages;

import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.nio.file.Path;

/** The pages that can be read while a site is built. The class {@code Drafts} in the book's generator writes them. */
record DraftFolder(Path site) {
    Path path() {
        return site.resolveSibling("drafts");
    }

    /** Deletes the drafts of an earlier build, which may be outdated. */
    void startWith(String page) throws IOException {
        Folders.delete(path());
        askFor(page);
    }

    /** Tells the generator to convert this page next. */
    void askFor(String page) throws IOException {
        Folders.write(site.resolveSibling("wanted-page.txt"), page);
    }
}
