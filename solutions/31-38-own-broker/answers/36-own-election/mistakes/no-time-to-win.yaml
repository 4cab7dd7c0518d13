seen: "A candidate does not restart its timer"
task: check-timer
replace: "restartTimer();"
with: ""
message: "still in the past"
