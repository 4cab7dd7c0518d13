seen: "a timer that scheduled another one without a delay kept the loop busy for ever (libuv, issue 1427)"
step: 2
file: Timers.java
replace: " && timers.first().number() < end) {"
with: ") {"
caughtBy: TimersCheck.nextTurn
message: "runDue looks only at the deadline"
breaks: "Each turn ends. Work added during a turn runs in the next one."
evidence: null
