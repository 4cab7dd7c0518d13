seen: "an inner join, which drops records without an error"
step: 3
file: Alarms.java
replace: "leftJoin"
with: "join"
caughtBy: AlarmsCheck.alarmsIfUnknown
message: "join does that, and leftJoin keeps it"
breaks: "Alarms. A reading causes an alarm unless it is within a known limit."
evidence: |
  c-9 is not in the table, and measures 5 degrees. There is no alarm.
