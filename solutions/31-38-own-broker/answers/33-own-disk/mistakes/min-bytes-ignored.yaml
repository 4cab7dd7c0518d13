seen: "A Fetch is answered as soon as it has one byte"
step: 4
file: ReadRequests.java
replace: ">= minBytes"
with: "> 0"
caughtBy: WaitingCheck.enough
message: "keep waiting"
