seen: "a limit protects against an endless loop, and leaves a large group unfair"
step: 2
file: StickyAssignment.java
replace: "for (var next = mostUnfair(readers); next != null; next = mostUnfair(readers)) {"
with: |-
  var moves = 0;
          for (var next = mostUnfair(readers); next != null && moves++ < 100; next = mostUnfair(readers)) {
caughtBy: StickyCheck.manyMoves
message: "m1 owns all 400 partitions"
breaks: "Fair. If a group reads only one topic, no member has two more partitions than another after the last rebalance."
evidence: null
