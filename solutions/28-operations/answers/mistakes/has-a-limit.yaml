seen: "a small lag is no problem"
step: 3
file: LagAlarm.java
replace: "first.lag() > 0"
with: "last.lag() > 1_000"
caughtBy: LagAlarmCheck.stuck
message: "The lag is only 1"
breaks: "The right alarms. An alarm is raised for a group if and only if the group needs help."
