seen: "get is called directly after each send"
step: 1
file: Gateway.java
replace: "result.isDone() && "
with: ""
caughtBy: GatewayCheck.waitsOnce
message: "each batch has one record"
breaks: "Kept. The gateway keeps a reading until it is acknowledged, and no longer."
