package workbook.clients;

import static minibroker.runtime.TodoError.todo;

/** The versions of the status that a cooling unit sends, and the rule that tells which version can read which. */
public final class StatusSchemas {
    private StatusSchemas() {}

    /** Returns the schema of the old units. */
    public static JsonSchema version1() {
        return new JsonSchema("""
            {
              "type": "object",
              "properties": {
                "container": {"type": "string"},
                "celsius": {"type": "number"},
                "battery": {"type": "integer"}
              },
              "required": ["container", "celsius", "battery"],
              "additionalProperties": false
            }""");
    }

    /** Returns the next schema: with the integer {@code humidity}, and without {@code battery}. It accepts old records, too. */
    public static JsonSchema version2() {
        throw todo("Lab 10, step 4: copy version 1, and change it");
    }

    /**
     * Returns true if {@code reader} accepts every record of a producer that uses {@code writer}. A producer sends only fields
     * that its schema lists, and can leave out those that are not required.
     */
    public static boolean canRead(JsonSchema reader, JsonSchema writer) {
        throw todo("Lab 10, step 4: which record of the writer could the reader reject?");
    }
}
