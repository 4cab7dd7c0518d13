seen: "Every request for a vote restarts the timer"
task: vote
replace: "return votedFor == candidate;"
with: "restartTimer();\nreturn votedFor == candidate;"
message: "The refusal restarted the timer"
