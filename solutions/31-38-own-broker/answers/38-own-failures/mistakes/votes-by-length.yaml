seen: "The longer journal gets the vote, whatever its last term"
step: 2
file: Replication.java
replace: "return lastTerm > otherEnd.termBefore();"
with: ""
caughtBy: StaleNodeCheck.longer
message: "The longer journal has won"
