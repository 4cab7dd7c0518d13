seen: "mapValues in place of flatMapValues: a line becomes one record with a list"
step: 1
file: WordCountTopology.java
replace: ".flatMapValues("
with: ".mapValues("
caughtBy: CountCheck.countsWords
message: "a value is a list"
breaks: "Together. All occurrences of a word are counted in the same row."
evidence: null
