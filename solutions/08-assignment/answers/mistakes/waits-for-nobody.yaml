seen: "a member gets only what it owns already; this is right while a partition moves, but not for one without an owner"
step: 3
file: Handover.java
replace: "owners.getOrDefault(partition, id).equals(id)"
with: "id.equals(owners.get(partition))"
caughtBy: HandoverCheck.givesFree
message: "no second rebalance comes"
breaks: "Nothing is forgotten. After the last rebalance, each partition has a reader."
evidence: |
  When m1 and m2 start, nobody gets a partition. Nobody owned them, so nobody gives them up, and no second rebalance comes. The same
  happens to the partitions of a member that leaves.
