package workbook.tables;

/**
 * A row of the table of containers.
 *
 * @param limit the highest temperature that is allowed for the cargo
 */
record Container(String cargo, double limit) {
    /** Parses a row such as {@code frozen fish -15.0}. Returns null if the row is null, or has another form. */
    static Container parse(String row) {
        var fields = row == null ? new String[0] : row.strip().split("\\s(?=\\S+$)");
        return fields.length == 2 && Reading.isTemperature(fields[1])
                ? new Container(fields[0].strip(), Double.parseDouble(fields[1])) : null;
    }
}
