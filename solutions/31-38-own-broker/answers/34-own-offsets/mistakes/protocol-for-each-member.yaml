seen: "Each member gets the shared protocol that it prefers"
task: begin-generation
replace: "setProtocolName(protocol)"
with: "setProtocolName(sharedProtocol(member.request).orElseThrow())"
message: "that Anna has used"
