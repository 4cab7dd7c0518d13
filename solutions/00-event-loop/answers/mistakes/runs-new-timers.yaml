seen: "a timer that scheduled another one without a delay kept the loop busy for ever (libuv, issue 1427)"
step: 2
file: Timers.java
replace: " && timers.first().number() < end) {"
with: ") {"
caughtBy: TimersCheck.nextTurn
message: "runDue looks only at the deadline"
breaks: "Each turn ends. What is added in a turn runs in the next turn."
evidence: null
