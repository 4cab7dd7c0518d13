package shipping.spring;

/** The value of a record, as JSON: {@code {"celsius": -18}}. The record's key is the container. */
record Reading(int celsius) {}
