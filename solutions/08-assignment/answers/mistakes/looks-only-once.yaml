seen: "one pass over all partitions is enough as long as all members subscribe to the same topics"
step: 2
file: StickyAssignment.java
replace: |-
  for (var next = mostUnfair(readers); next != null; next = mostUnfair(readers)) {
              readers.give(next, readers.withFewest(next.topic()));
          }
with: |-
  for (var partition : readers.partitions()) {
              var taker = readers.withFewest(partition.topic());
              if (readers.count(readers.of(partition)) - readers.count(taker) >= 2) {
                  readers.give(partition, taker);
              }
          }
caughtBy: StickyCheck.looksAgain
message: "Look at all partitions again after a move"
breaks: "Fair. If a group reads only one topic, no member has two more partitions than another after the last rebalance."
evidence: null
