seen: "a reading is forgotten when one site has acknowledged it"
step: 1
file: Gateway.java
replace: "sites.size() == 2"
with: "!sites.isEmpty()"
caughtBy: GatewayCheck.keepsUntilCopied
message: "a reading is forgotten when one site has it"
breaks: "Kept. The gateway keeps a reading until both sites have it, and no longer."
