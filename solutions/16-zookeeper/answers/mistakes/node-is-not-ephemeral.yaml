seen: "/controller is an ordinary node"
step: 1
file: ControllerElection.java
replace: "Op.createEphemeral("
with: "Op.create("
caughtBy: ControllerElectionCheck.first
message: "not ephemeral"
breaks: "Somebody takes over. When the controller's session ends, a running broker becomes the controller."
evidence: |
  The session of broker 1 has ended, and it has left /brokers/ids. But /controller still names it, so nobody else can win.
