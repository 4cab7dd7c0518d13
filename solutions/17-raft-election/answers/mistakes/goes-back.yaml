seen: "observeEpoch() takes every epoch that differs from the current one"
step: 1
file: Election.java
replace: "if (otherEpoch > epoch) {"
with: "if (otherEpoch != epoch) {"
caughtBy: VotesCheck.higherEpoch
message: "also takes a lower epoch"
breaks: "No way back. A broker's epoch never decreases."
