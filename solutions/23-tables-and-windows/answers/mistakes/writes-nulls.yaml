seen: "null from the function of a join is expected to drop the record"
step: 3
file: Alarms.java
replace: ".filter((container, alarm) -> alarm != null)"
with: ""
caughtBy: AlarmsCheck.isQuiet
message: "even null"
breaks: "Alarms. A reading causes an alarm unless it is within a known limit."
evidence: null
