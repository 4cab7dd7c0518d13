seen: "only members that get a partition are in the map"
step: 1
file: RangeAssignment.java
replace: "return assignment;"
with: |-
  assignment.values().removeIf(List::isEmpty);
          return assignment;
caughtBy: RangeCheck.moreMembers
message: "without one, its consumer throws an exception"
breaks: "Nothing is forgotten. After the last rebalance, each partition has a reader."
evidence: null
