seen: "an offset that does not move means that the group is stuck"
step: 3
file: LagAlarm.java
replace: " && first.lag() > 0"
with: ""
caughtBy: LagAlarmCheck.idle
message: "no record waits"
breaks: "Alarm. A group gets an alarm if it needs help, and only then."
