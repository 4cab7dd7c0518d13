seen: "the store gets a name, but no serde"
step: 1
file: HourlyAverages.java
replace: ".withValueSerde(Hour.SERDE)"
with: ""
caughtBy: AveragesCheck.averages
message: "must-average-table"
breaks: "The right hour. A reading counts towards the hour of its timestamp, unless that hour is closed."
evidence: null
