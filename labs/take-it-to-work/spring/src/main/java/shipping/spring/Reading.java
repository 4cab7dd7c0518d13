package shipping.spring;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The value of a record, as JSON: {@code {"celsius": -18}}. The record's key is the container. */
// tag::reading[]
record Reading(int celsius) {
    private static final JsonMapper JSON = JsonMapper.builder()
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)        // by default, -17.9 becomes -17
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)       // by default, one of two temperatures is dropped
        .build();

    /** Returns null for a record without a value, and for the JSON {@code null}. */
    static Reading parse(byte[] json) {
        try {
            return json == null ? null : JSON.readValue(json, Reading.class);
        } catch (JacksonException e) {
            throw new BadReadingException("not a reading: " + e.getOriginalMessage());
        }
    }
}
// end::reading[]
