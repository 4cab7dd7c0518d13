seen: "The leader's first protocol is chosen"
task: begin-generation
replace: "sharedProtocol(leader().request).orElseThrow()"
with: "leader().request.protocols().iterator().next().name()"
message: "Ben offers [roundrobin]"
