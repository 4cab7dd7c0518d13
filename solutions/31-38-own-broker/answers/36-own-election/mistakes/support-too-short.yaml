seen: "Support lasts only as long as an election timeout"
task: recent-majority
replace: "SUPPORT_LASTS_MS"
with: "TIMEOUT_MS"
message: "still a majority"
