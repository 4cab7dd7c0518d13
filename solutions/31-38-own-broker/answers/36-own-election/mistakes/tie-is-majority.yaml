seen: "Two of four nodes count as a majority"
task: recent-majority
replace: "1 + others > voters / 2"
with: "2 * (1 + others) >= voters"
message: "it has 2 of 4"
