seen: "a transitive level looks only at the latest version"
step: 2
file: Evolution.java
replace: "level.isTransitive() ? 0 : "
with: ""
caughtBy: EvolutionCheck.allVersions
message: "the latest version is compared, but not the one before it"
breaks: "Compatible. A schema joins a subject if and only if the subject's level allows it."
evidence: |
  The transitive levels accept b as a number, although version 1 has it as a boolean.
