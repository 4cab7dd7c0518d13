seen: "a follower that is one request behind has caught up now, not at the request before"
step: 4
file: FollowerLag.java
replace: "Math.max(caughtUpMs, lastFetchMs)"
with: "nowMs"
caughtBy: FollowerLagCheck.load
message: "counted from the last request"
breaks: "Nobody waits for an out-of-sync replica. It cannot hold back the high watermark."
