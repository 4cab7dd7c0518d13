package workbook.schemas;

/**
 * A version of another subject that defines a type which a schema uses.
 *
 * @param name the full name of that type
 */
public record Reference(String name, String subject, int version) {}
