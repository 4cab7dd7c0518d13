seen: "A node does not count itself"
task: recent-majority
replace: "1 + others"
with: "others"
message: "it has 2 of 3"
