seen: "a small lag is no problem"
step: 3
file: LagAlarm.java
replace: "first.lag() > 0"
with: "last.lag() > 1_000"
caughtBy: LagAlarmCheck.stuck
message: "The lag is only 1"
breaks: "Alarm. A group gets an alarm if it needs help, and only then."
