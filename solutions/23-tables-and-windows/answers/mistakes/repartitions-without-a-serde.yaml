seen: "the readings are repartitioned before the join, although the container is their key"
step: 3
file: Alarms.java
replace: "readings.leftJoin"
with: "readings.repartition().leftJoin"
caughtBy: AlarmsCheck.alarms
message: "the record goes to a repartition topic"
breaks: "Alarms. A reading causes an alarm unless it is within a known limit."
evidence: null
