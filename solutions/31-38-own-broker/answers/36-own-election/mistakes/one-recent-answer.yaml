seen: "One recent answer keeps everybody's support alive"
task: recent-majority
replace: "1 + others > voters / 2"
with: "others > 0 && 1 + supportedAtMs.size() > voters / 2"
message: "Nodes 3, 4 and 5 are silent"
