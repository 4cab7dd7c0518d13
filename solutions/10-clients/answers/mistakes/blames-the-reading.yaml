seen: "each error that is not retriable counts as the fault of the reading"
step: 1
file: Gateway.java
replace: "return error instanceof RecordTooLargeException ||"
with: "return error != null && !(error instanceof RetriableException) ||"
caughtBy: GatewayCheck.keepsUnauthorized
message: "counts as the reading's fault"
breaks: "Kept. The gateway keeps a reading until it is acknowledged, and no longer."
