seen: "the translated offset is used although retention has deleted it"
step: 2
file: Failover.java
replace: "Math.max(beginning, translated(partition).orElse(beginning))"
with: "translated(partition).orElse(beginning)"
caughtBy: FailoverCheck.deleted
message: "Retention has deleted offset 101"
breaks: "No gaps. A consumer that switches sites never skips a reading."
