seen: "each lag that has grown is a problem"
step: 3
file: LagAlarm.java
replace: "hasOldRecordsLeft && "
with: ""
caughtBy: LagAlarmCheck.keepsUp
message: "just uploaded"
breaks: "Alarm. A group gets an alarm if it needs help, and only then."
