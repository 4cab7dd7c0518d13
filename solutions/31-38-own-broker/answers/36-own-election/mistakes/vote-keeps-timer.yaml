seen: "Giving a vote does not restart the timer"
task: vote
replace: "restartTimer();"
with: ""
message: "was not restarted"
