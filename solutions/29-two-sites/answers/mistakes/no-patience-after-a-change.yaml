seen: "the failures of the old site count for the new one"
step: 1
file: Gateway.java
replace: "failingSinceMs = OptionalLong.empty();      // the new site gets the same patience"
with: ""
caughtBy: GatewayCheck.randomVoyages
message: "after a success or a change"
breaks: "Steady. The gateway switches sites when its patience runs out, and only then."
