seen: "One recent answer keeps everybody's support alive"
step: 3
file: Election.java
replace: "1 + others > voters / 2"
with: "others > 0 && 1 + supportedAtMs.size() > voters / 2"
caughtBy: "--rules"
message: "Nodes 3, 4 and 5 are silent"
