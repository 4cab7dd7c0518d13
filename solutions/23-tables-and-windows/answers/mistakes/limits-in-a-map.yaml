seen: "the limits are copied into a map of the program, which is empty after a restart"
step: 3
file: Alarms.java
replace: "readings.leftJoin(containers, (reading, container) -> {"
with: "var limits = new java.util.HashMap<String, Container>();\n        containers.toStream().foreach(limits::put);\n        readings.mapValues((key, reading) -> {\n            var container = limits.get(key);"
caughtBy: AlarmsCheck.keepsStateInTable
message: "a collection of your own"
breaks: "Alarms. A reading causes an alarm unless it is within a known limit."
evidence: null
