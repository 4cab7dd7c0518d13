package workbook.availability;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One row of the table in chapter 19: a fault that is played with two values of one setting.
 *
 * @param name    what the reader types
 * @param what    one sentence about the fault
 * @param given   settings that both have
 * @param without the value that does not help
 * @param with    the value that helps
 * @param effect  what differs between them
 */
record Failure(String name, String what, List<Setting> given, Setting without, Setting with, Effect effect, Fault fault) {

    /** What goes wrong, step by step. When it returns, both topics can be used. */
    interface Fault {
        void strike(Stage stage) throws Exception;
    }

    /** A fault that pauses a broker. On Windows, that needs a debugger, which the brokers of other faults do not get. */
    record WithPause(Fault steps) implements Fault {
        @Override
        public void strike(Stage stage) throws Exception {
            steps.strike(stage);
        }
    }

    /** A fault among brokers that reach each other's quorum through proxies, so a dead broker refuses no connection. */
    record BehindProxies(Fault steps) implements Fault {
        @Override
        public void strike(Stage stage) throws Exception {
            steps.strike(stage);
        }
    }

    List<Setting> values() {
        return List.of(without, with);
    }

    /** Returns all settings of one kind for one of the two values. */
    Map<String, String> settings(Setting.Where where, Setting value) {
        return Setting.only(where, Stream.concat(given.stream(), Stream.of(value)));
    }
}
