seen: "the share is rounded up so that no partition is left, and then no partition is left for the last members"
step: 1
file: RangeAssignment.java
replace: "partition + count / readers.size() + (i < count % readers.size() ? 1 : 0)"
with: "Math.min(count, partition + (count + readers.size() - 1) / readers.size())"
caughtBy: RangeCheck.sixForFive
message: "If you round 6 / 5 up"
breaks: "Fair. If a group reads only one topic, no member has two more partitions than another after the last rebalance."
evidence: null
