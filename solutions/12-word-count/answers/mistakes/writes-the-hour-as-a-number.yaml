seen: "start() returns milliseconds"
step: 4
file: HourlyTopology.java
replace: ".startTime()"
with: ".start()"
caughtBy: HourCheck.hasKey
message: "Wrong key. A key is the word"
got: "[storm 1767261600000, storm 1767265200000]"
breaks: "Together. All occurrences of a word are counted in the same row."
evidence: null
