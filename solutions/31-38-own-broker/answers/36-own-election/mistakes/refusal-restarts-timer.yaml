seen: "Every request for a vote restarts the timer"
step: 2
file: Election.java
replace: "return votedFor == candidate;"
with: "restartTimer();\n        return votedFor == candidate;"
caughtBy: "--rules"
message: "The refusal restarted the timer"
