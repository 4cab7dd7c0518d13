seen: "each lag that has grown is a problem"
step: 3
file: LagAlarm.java
replace: "hasOldRecordsLeft && "
with: ""
caughtBy: LagAlarmCheck.keepsUp
message: "just uploaded"
breaks: "The right alarms. An alarm is raised for a group if and only if the group needs help."
