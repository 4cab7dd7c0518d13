seen: "only the leader's end of the epoch is used"
step: 3
file: FollowerRules.java
replace: "Math.min(ours.offset(), match.end().offset())"
with: "match.end().offset()"
caughtBy: FollowerCheck.truncates
message: "records of a later epoch stay"
breaks: "Progress. A follower that keeps fetching receives all of its leader's records and commits them."
