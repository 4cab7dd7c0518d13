seen: "the high watermark of every answer is used"
step: 3
file: FollowerRules.java
replace: "match.end().offset()));"
with: "match.end().offset())); log.commit(highWatermark);"
caughtBy: FollowerCheck.commitsOnlyWhatMatches
message: "also used after DIVERGING"
breaks: "The same records. A follower commits only records that its leader also has."
evidence: "After DIVERGING, node 2 commits *1. At that offset, the leader has *2."
