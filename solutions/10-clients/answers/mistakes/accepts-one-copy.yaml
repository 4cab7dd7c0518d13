seen: "acks=1, because it is faster"
step: 1
file: Gateway.java
replace: "\"all\", \"enable.idempotence\", true"
with: "\"1\""
caughtBy: GatewayCheck.settings
message: "it is lost with this broker"
breaks: "Kept. The gateway keeps a reading until it is acknowledged, and no longer."
