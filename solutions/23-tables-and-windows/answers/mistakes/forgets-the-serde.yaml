seen: "the store gets a name, but no serde"
step: 1
file: HourlyAverages.java
replace: ".withValueSerde(Hour.SERDE)"
with: ""
caughtBy: AveragesCheck.averages
message: "Wrong type. The settings name serdes for strings"
got: "workbook.tables.Hour"
breaks: "Its own hour. A reading counts in the hour of its timestamp, unless this hour is closed."
evidence: null
