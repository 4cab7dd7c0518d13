package workbook.clients;

/** Stands for the sudden end of a program. It is an Error, so that {@code catch (Exception e)} does not run. */
final class Crash extends Error {
    Crash() {
        super("the program has crashed");
    }
}
