seen: "github.com/apache/pulsar/issues/2264: sequence numbers of one producer were expected to be valid for the whole topic"
step: 3
file: Tally.java
replace: "lastNumbers.getOrDefault(found.sender(), -1L)"
with: "lastNumbers.values().stream().max(Long::compare).orElse(-1L)"
caughtBy: TallyCheck.countsLate
message: "compared with that of another sender"
breaks: "A late line is not a duplicate. A line that has not been counted yet is counted, no matter how old it is."
evidence: |
  ship-2 has sent a line with "storm", but no record of "storm" in the changelog contains ship-2. Its number 4 is smaller than the last
  number of ship-1, so it was ignored.
