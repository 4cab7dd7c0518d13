seen: "A Fetch with an error keeps waiting"
step: 4
file: ReadRequests.java
replace: "each.errorCode() != Errors.NONE.code()"
with: "false"
caughtBy: WaitingCheck.waits
message: "An error is sent without waiting"
