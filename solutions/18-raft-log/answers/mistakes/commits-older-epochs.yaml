seen: ">= in place of >"
step: 1
file: LeaderState.java
replace: "onMajority > epochStartOffset"
with: "onMajority >= epochStartOffset"
caughtBy: LeaderStateCheck.ownEpoch
message: "equals epochStartOffset"
breaks: "Committed forever. A new leader has every record that was committed before its election."
evidence: "The leader of epoch 3 commits *1, which is on two disks, before a majority has *3. Then node 1 is elected without it."
