seen: "the time is divided as an integer"
step: 3
file: TokenBucket.java
replace: "/ 1000.0"
with: "/ 1000"
caughtBy: TokenBucketCheck.fills
message: "division of integers"
breaks: "No wait without a debt. A client that stays below its rate never waits."
