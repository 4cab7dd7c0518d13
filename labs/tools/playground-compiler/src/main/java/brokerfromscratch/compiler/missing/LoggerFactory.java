package brokerfromscratch.compiler.missing;

import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** Returns silent loggers. SLF4J's own factory searches the class path, which a browser does not have. */
public final class LoggerFactory {
    private LoggerFactory() {}

    public static Logger getLogger(Class<?> type) {
        return NOPLogger.NOP_LOGGER;
    }

    public static Logger getLogger(String name) {
        return NOPLogger.NOP_LOGGER;
    }
}
