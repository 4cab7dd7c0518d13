seen: "the new tally shares its map with the old one, which then has the new number and the old count"
step: 3
file: Tally.java
replace: "var numbers = new TreeMap<>(lastNumbers);"
with: "var numbers = lastNumbers.isEmpty() ? new TreeMap<String, Long>() : lastNumbers;"
caughtBy: TallyCheck.doesNotChange
message: "the line is never counted"
breaks: "A late line is not a duplicate. A line that has not been counted yet is counted, no matter how old it is."
