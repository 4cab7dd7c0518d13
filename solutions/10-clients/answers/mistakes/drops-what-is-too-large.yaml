seen: "a reading that is too large is dropped, and nobody is told"
step: 1
file: Gateway.java
replace: "var error = errorOf(result);"
with: "var error = errorOf(result) instanceof RecordTooLargeException ? null : errorOf(result);"
caughtBy: GatewayCheck.keepsTooLarge
message: "nobody learns of the loss"
breaks: "Kept. The gateway keeps a reading until it is acknowledged, and no longer."
