seen: "the offset of the last record is committed, not that of the next"
step: 1
file: Task.java
replace: "input.offset() + 1"
with: "input.offset()"
caughtBy: TaskCheck.knowsOffset
message: "the next record to read"
breaks: "The right offset. The committed offset points just past the last record whose results are stored."
evidence: |
  Instance a has processed the offsets 0 to 2, and commits 2. So b counts that storm again, and ends with 4.
