seen: "The first wake-up ends the wait"
task: fetch-waits
replace: "while ("
with: "if ("
message: "Waking up only means"
