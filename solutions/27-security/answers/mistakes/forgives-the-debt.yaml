seen: "the bucket is never less than empty"
step: 3
file: TokenBucket.java
replace: "refilled - count"
with: "Math.max(0, refilled - count)"
caughtBy: TokenBucketCheck.debt
message: "as cheap as a small one"
breaks: "Every byte is paid for. A client has to wait for every byte it uses beyond its rate plus one full bucket."
