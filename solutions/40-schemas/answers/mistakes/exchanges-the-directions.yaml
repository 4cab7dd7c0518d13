seen: "backward and forward are exchanged"
step: 2
file: Evolution.java
replace: "whenReading(candidate, old);\n                case FORWARD, FORWARD_TRANSITIVE -> whenReading(old, candidate);"
with: "whenReading(old, candidate);\n                case FORWARD, FORWARD_TRANSITIVE -> whenReading(candidate, old);"
caughtBy: EvolutionCheck.direction
message: "reader and writer are exchanged"
breaks: "Compatible. A schema joins a subject if and only if the subject's level allows it."
evidence: |
  BACKWARD accepts a new field without a default.
