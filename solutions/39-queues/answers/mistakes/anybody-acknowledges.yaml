seen: "the state of a record is tested, but not who holds its lock"
step: 1
file: InFlightRecords.java
replace: " || !range.lock().memberId().equals(memberId)"
with: ""
caughtBy: InFlightRecordsCheck.refuses
message: "any member can acknowledge"
breaks: "One lock. A record is locked by at most one member, and only that member can acknowledge it."
evidence: |
  ann's acceptance of job 0 is confirmed, although bob holds its lock.
