seen: "the middle of a list that is sorted from short to long"
step: 1
file: LeaderState.java
replace: "sorted(Comparator.reverseOrder())"
with: "sorted()"
caughtBy: LeaderStateCheck.ofAnySize
message: "half of the voters count"
breaks: "A majority. A leader commits only records that more than half of all voters have on disk."
