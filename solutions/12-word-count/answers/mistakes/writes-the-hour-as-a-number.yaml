seen: "start() returns milliseconds"
step: 4
file: HourlyTopology.java
replace: ".startTime()"
with: ".start()"
caughtBy: HourCheck.hasKey
message: "and not startTime()"
breaks: "Together. All occurrences of a word are counted in the same row."
evidence: null
