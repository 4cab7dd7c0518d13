package brokerfromscratch.compiler;

import brokerfromscratch.playground.Playground;
import org.teavm.jso.JSExport;

/** The entry point of the compiled script. {@code book/theme/engine.js} runs it in a worker, and calls {@code answer}. */
public final class Worker {
    private static final Playground PLAYGROUND = new Playground();

    private Worker() {}

    @JSExport
    public static String answer(String request) {
        return PLAYGROUND.answer(request);
    }
}
