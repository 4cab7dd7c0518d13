seen: "a lost delivery is treated like a release"
step: 2
file: LostDeliveries.java
replace: "range.deliveries() - 1"
with: "range.deliveries()"
caughtBy: LostDeliveriesCheck.takesBack
message: "the delivery still counts"
breaks: "Every job gets its attempts. A job that keeps failing is delivered exactly as many times as the limit allows."
evidence: |
  The new leader does not deliver job 1, although nobody has released it, and its second lock has not expired.
