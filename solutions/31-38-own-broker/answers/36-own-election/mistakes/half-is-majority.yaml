seen: "Half of the nodes, rounded down, count as a majority"
task: recent-majority
replace: "1 + others > voters / 2"
with: "1 + others >= voters / 2"
message: "it has 1 of 3"
