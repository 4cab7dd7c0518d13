seen: "the new tally shares its map with the old one, which then has the new number and the old count"
step: 3
file: Tally.java
replace: "var numbers = new TreeMap<>(lastNumbers);"
with: "var numbers = lastNumbers.isEmpty() ? new TreeMap<String, Long>() : lastNumbers;"
caughtBy: TallyCheck.doesNotChange
message: "the line is never counted"
breaks: "Late is not repeated. A line that was not counted before is counted, however old it is."
