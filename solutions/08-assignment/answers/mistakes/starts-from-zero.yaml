seen: "all partitions are dealt again in each rebalance"
step: 2
file: StickyAssignment.java
replace: |-
  for (var member : members) {
              member.owned().forEach(partition -> readers.give(partition, member.id()));
          }
          
with: ""
caughtBy: StickyCheck.keepsAll
message: "Begin with the partitions that each member owns"
breaks: "Sticky. With StickyAssignment, a partition moves only if the assignment would otherwise be unfair."
evidence: |
  When m3 joins, m1 and m2 also exchange partitions with each other: a partition that m1 has read is given to m2. m3 needs only two
  partitions, so all others could have kept their readers.
