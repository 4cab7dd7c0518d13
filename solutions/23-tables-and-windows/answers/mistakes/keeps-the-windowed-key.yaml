seen: "toStream without a function compiles, too"
step: 1
file: HourlyAverages.java
replace: "toStream((container, hour) -> Hour.key(container))"
with: "toStream()"
caughtBy: AveragesCheck.averages
message: "the key is still the Windowed"
breaks: "The right hour. A reading counts towards the hour of its timestamp, unless that hour is closed."
evidence: null
