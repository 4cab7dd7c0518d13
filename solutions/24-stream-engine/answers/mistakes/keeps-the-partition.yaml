seen: "a result gets the partition of its input"
step: 1
file: Task.java
replace: "part.sink(), null"
with: "part.sink(), input.partition()"
caughtBy: TaskCheck.leavesPartitionOpen
message: "you pass the partition of the task"
breaks: "By key. Each result goes to the partition of its key, with the timestamp of its input."
evidence: |
  The records for the output name partition 1, that of the task. In a repartition topic, the same word would reach several
  tasks.
