seen: "the exception is caught, and the loop continues"
step: 3
file: Supervisor.java
replace: "close();\n            if"
with: "if"
caughtBy: SupervisorCheck.replacesEngine
message: "the engine is not closed"
breaks: "Start again. A turn that was not committed is repeated, or the program stops."
evidence: |
  The total 120 was never committed, and its turn was not repeated. The engine has continued with its old position, after this
  reading.
