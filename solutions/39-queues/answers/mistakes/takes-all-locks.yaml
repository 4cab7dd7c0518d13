seen: "each lock is taken back, whether it is lost or not"
step: 2
file: LostDeliveries.java
replace: " || !lost.test(range.lock())"
with: ""
caughtBy: LostDeliveriesCheck.keepsLocks
message: "not only the lost ones"
breaks: "One lock. A record is locked by at most one member, and only that member can acknowledge it."
