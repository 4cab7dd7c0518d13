seen: "each upload sends all kept readings"
step: 1
file: Gateway.java
replace: "var missing = notKnownAt(current);"
with: "var missing = kept();"
caughtBy: GatewayCheck.sendsOnce
message: "To keep a reading is not to send it again"
got: "[c1, a1, b1, c1, a1, b1, c1, a1, b1, a2, c1, a1, b1, a2]"
breaks: "Delivered. The site in use gets each reading that it lacks."
