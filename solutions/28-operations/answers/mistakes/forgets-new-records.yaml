seen: "while the group catches up, no new records arrive"
step: 1
file: Sizing.java
replace: "outage.plus(catchUp).toSeconds()"
with: "outage.toSeconds()"
caughtBy: SizingCheck.catchesUp
message: "the producers do not wait"
breaks: "Enough. Each prediction covers what the cluster really needs."
