seen: "the site that has acknowledged a reading is asked whether it has it"
step: 1
file: Gateway.java
replace: "other.has(notKnownAt(other))"
with: "current.has(notKnownAt(other))"
caughtBy: GatewayCheck.keepsUntilCopied
message: "Only the other site can tell you"
breaks: "Kept. The gateway keeps a reading until both sites have it, and no longer."
