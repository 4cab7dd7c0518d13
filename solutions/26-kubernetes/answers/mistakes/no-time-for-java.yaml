seen: "a probe that starts java has one second for it, the default, so a busy machine kills healthy brokers"
step: 3
file: mini-broker.yaml
replace: |-
  timeoutSeconds: 10
              failureThreshold: 6
with: "failureThreshold: 6"
caughtBy: ProbesCheck.timeToLive
message: "On a busy machine, java needs more to start"
breaks: "Patience. A broker that is checking its log or waiting for the others is not killed."
