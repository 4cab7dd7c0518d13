package workbook.clients;

/** The versions of the status that a cooling unit sends, and the rule that tells which version can read which. */
public final class StatusSchemas {
    private StatusSchemas() {}

    /** Returns the schema of the old units. */
    public static JsonSchema version1() {
        // tag::version1[]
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
        // end::version1[]
    }

    /** Returns the next schema: with the integer {@code humidity}, and without {@code battery}. It accepts old records, too. */
    public static JsonSchema version2() {
        // lesson::step4[todo="copy version 1, and change it"]
        return new JsonSchema("""
            {
              "type": "object",
              "properties": {
                "container": {"type": "string"},
                "celsius": {"type": "number"},
                "humidity": {"type": "integer"}
              },
              "required": ["container", "celsius"]
            }""");
        // end::step4
    }

    /**
     * Returns true if {@code reader} accepts every record of a producer that uses {@code writer}. A producer sends only fields
     * that its schema lists, and can leave out those that are not required.
     */
    public static boolean canRead(JsonSchema reader, JsonSchema writer) {
        // lesson::step4[todo="which record of the writer could the reader reject?"]
        // tag::can-read[]
        for (var written : writer.types().entrySet()) {
            var expected = reader.types().get(written.getKey());
            var fits = expected == null ? reader.allowsOtherFields()
                : expected.equals(written.getValue()) || expected.equals("number") && written.getValue().equals("integer");
            if (!fits) {
                return false;
            }
        }
        return writer.required().containsAll(reader.required());
        // end::can-read[]
        // end::step4
    }
}
