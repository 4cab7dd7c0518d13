seen: "a new leader forgets all deliveries of a locked record"
step: 2
file: LostDeliveries.java
replace: "range.deliveries() - 1"
with: "0"
caughtBy: LostDeliveriesCheck.takesBack
message: "the earlier deliveries are forgotten"
breaks: "Every job gets its attempts. A job that keeps failing is delivered exactly as many times as the limit allows."
