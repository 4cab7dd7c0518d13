seen: "FULL tests one direction"
step: 2
file: Evolution.java
replace: "-> bothWays(candidate, old)"
with: "-> whenReading(candidate, old)"
caughtBy: EvolutionCheck.full
message: "only one direction is tested"
breaks: "Compatible. A schema joins a subject if and only if the subject's level allows it."
