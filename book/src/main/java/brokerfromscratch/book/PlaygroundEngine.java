package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Provides the two ways in which a page can run the playground's brokers. {@code theme/engine.js} chooses one. */
final class PlaygroundEngine {
    private static final String BROKERS = "brokers.js";

    private PlaygroundEngine() {}

    static boolean isCompiled() {
        return ClassLoader.getSystemResource(BROKERS) != null;
    }

    /** Copies the playground's scripts, with the compiled brokers if Maven has put them on the class path. */
    static void copyTo(Path folder, Path root) throws IOException {
        Files.writeString(folder.resolve("playground.js"), ScriptModules.join(root.resolve("book/theme/playground.js")));
        for (var file : List.of("engine.js", BROKERS)) {
            Files.copy(root.resolve("book/theme").resolve(file), folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
        try (var compiled = ClassLoader.getSystemResourceAsStream(BROKERS)) {
            if (compiled != null) {
                Files.copy(compiled, folder.resolve(BROKERS), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
