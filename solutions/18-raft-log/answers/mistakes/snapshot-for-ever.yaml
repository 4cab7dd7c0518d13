seen: "<= in place of <"
step: 2
file: LogMatch.java
replace: "followerEnd.offset() < log"
with: "followerEnd.offset() <= log"
caughtBy: LogMatchCheck.afterSnapshot
message: "ends exactly at startOffset()"
breaks: "Progress. A follower that keeps fetching receives all of its leader's records and commits them."
evidence: "Node 3 gets SNAPSHOT again and again, and never a record."
