seen: "each partition has a reader, so the work seems to be done"
step: 2
file: StickyAssignment.java
replace: |-
  for (var next = mostUnfair(readers); next != null; next = mostUnfair(readers)) {
              readers.give(next, readers.withFewest(next.topic()));
          }
          
with: ""
caughtBy: StickyCheck.takesAway
message: "Take partitions away from the members that have the most"
breaks: "Fair. If a group reads only one topic, no member has two more partitions than another after the last rebalance."
evidence: null
