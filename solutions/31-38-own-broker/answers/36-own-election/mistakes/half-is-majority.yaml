seen: "Half of the nodes, rounded down, count as a majority"
step: 3
file: Election.java
replace: "1 + others > voters / 2"
with: "1 + others >= voters / 2"
caughtBy: "--rules"
message: "it has 1 of 3"
