package workbook.schemas;

import java.util.Objects;

/**
 * One version of a subject. In {@code _schemas}, it is only a proposal: {@link Subjects#replay} decides whether it counts.
 *
 * @param subject usually the name of a topic, followed by {@code -value}
 * @param version counts from 1 in each subject
 * @param id      counts from 1 in the whole registry, and stands for the schema in each record
 * @param schema  its text. Equal schemas have equal texts; one with references is a {@link SchemaText}
 */
public record Version(String subject, int version, int id, String schema) {
    public Version {
        Objects.requireNonNull(subject, "subject");
        Objects.requireNonNull(schema, "schema");
    }
}
