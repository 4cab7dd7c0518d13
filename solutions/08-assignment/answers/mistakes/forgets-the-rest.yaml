seen: "the division of integers drops the remainder, and so do the members"
step: 1
file: RangeAssignment.java
replace: " + (i < count % readers.size() ? 1 : 0)"
with: ""
caughtBy: RangeCheck.all
message: "8 divided by 3 is 2, and 2 partitions are left"
breaks: "Nothing is forgotten. After the last rebalance, each partition has a reader."
evidence: |
  In both topics, nobody reads partition 6: 7 partitions divided by 3 members are 2 each, and one is left.
