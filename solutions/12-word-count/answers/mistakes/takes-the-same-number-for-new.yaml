seen: "github.com/LGouellec/streamiz/pull/464: the same slip, a comparison without the case that both are equal, stopped a restore for ever"
step: 3
file: Tally.java
replace: "found.number() <= last"
with: "found.number() < last"
caughtBy: TallyCheck.ignoresAgain
message: "The same number is not a new line"
breaks: "Once. A line that arrives again changes nothing."
evidence: |
  Lines 17 and 18 of ship-1 were sent twice. In the changelog, "the" has two records with the same number, ship-1:17, but the count goes from 1
  to 2: the repeated line was counted again.
