seen: "an open port is taken for a healthy broker, but the operating system accepts connections for a program that hangs"
step: 3
file: mini-broker.yaml
replace: |-
  exec:
                command: [java, "@probe", "9093"]
with: |-
  tcpSocket:
                port: 9093
caughtBy: ProbesCheck.hangs
message: "The operating system accepts connections for a program that hangs"
breaks: "Restarted. A broker that hangs is killed and started again."
evidence: null
