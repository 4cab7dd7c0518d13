seen: "an offset that does not move means that the group is stuck"
step: 3
file: LagAlarm.java
replace: " && first.lag() > 0"
with: ""
caughtBy: LagAlarmCheck.idle
message: "no record waits"
breaks: "The right alarms. An alarm is raised for a group if and only if the group needs help."
