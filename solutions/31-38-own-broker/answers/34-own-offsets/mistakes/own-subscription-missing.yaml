seen: "The leader gets only the other members' subscriptions"
step: 2
file: Group.java
replace: ".map(each -> each.subscription"
with: ".skip(1).map(each -> each.subscription"
caughtBy: JoinCheck.alone
message: "also its own"
