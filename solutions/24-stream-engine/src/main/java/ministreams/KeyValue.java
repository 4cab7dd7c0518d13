package ministreams;

/** A record on its way from one node to the next. Key and value can be null. */
public record KeyValue(String key, String value) {}
