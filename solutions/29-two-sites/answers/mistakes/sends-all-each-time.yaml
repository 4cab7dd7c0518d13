seen: "each upload sends all kept readings"
step: 1
file: Gateway.java
replace: "var missing = notKnownAt(current);"
with: "var missing = kept();"
caughtBy: GatewayCheck.sendsOnce
message: "To keep a reading is not to send it again"
breaks: "Delivered. The site in use gets every reading that it lacks."
