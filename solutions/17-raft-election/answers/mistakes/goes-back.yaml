seen: "observeEpoch() takes every epoch that differs from the current one"
step: 1
file: Election.java
replace: "if (otherEpoch > epoch) {"
with: "if (otherEpoch != epoch) {"
caughtBy: VotesCheck.higherEpoch
message: "An epoch never decreases"
got: "3"
breaks: "No way back. The epoch of a broker never decreases."
