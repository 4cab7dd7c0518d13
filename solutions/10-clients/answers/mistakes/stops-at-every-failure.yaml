seen: "the upload ends at the first failure, even if only this reading is too large"
step: 1
file: Gateway.java
replace: "concernsAllReadings(errorOf(result))"
with: "errorOf(result) != null"
caughtBy: GatewayCheck.goesOnAfterTooLarge
message: "this ship would never deliver a later reading"
breaks: "Kept. The gateway keeps a reading until it is acknowledged, and no longer."
