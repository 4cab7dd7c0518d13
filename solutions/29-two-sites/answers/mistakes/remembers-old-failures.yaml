seen: "a success does not end the row of failures"
step: 1
file: Gateway.java
replace: "            failingSinceMs = OptionalLong.empty();\n        } catch"
with: "        } catch"
caughtBy: GatewayCheck.isPatient
message: "A success ends the row of failures"
breaks: "Steady. The gateway switches sites when its patience runs out, and only then."
