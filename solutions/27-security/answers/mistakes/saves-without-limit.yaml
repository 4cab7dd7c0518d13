seen: "the bucket has no capacity"
step: 3
file: TokenBucket.java
replace: "Math.min(capacity, bytes"
with: "Math.min(Double.MAX_VALUE, bytes"
caughtBy: TokenBucketCheck.capacity
message: "not limited to its capacity"
breaks: "Every byte is paid for. A client has to wait for every byte it uses beyond its rate plus one full bucket."
evidence: |
  In second 600, the ships write 40,000 bytes and do not wait. They can have saved only 10,000, so they owe 30 seconds.
