seen: "the bucket is never less than empty"
step: 3
file: TokenBucket.java
replace: "refilled - count"
with: "Math.max(0, refilled - count)"
caughtBy: TokenBucketCheck.debt
message: "as cheap as a small one"
breaks: "Every byte is paid for. A client waits for everything it takes beyond its rate and one full bucket."
