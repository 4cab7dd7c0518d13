seen: "PROBE_READY is a variable of the container, so the liveness probe gets it, too"
step: 3
file: mini-broker.yaml
replace: "- name: POD_NAME"
with: "- name: PROBE_READY\n              value: \"true\"\n            - name: POD_NAME"
caughtBy: ProbesCheck.patient
message: "That question belongs in the readinessProbe"
breaks: "Patience. A broker that is checking its log or waiting for the others is not killed."
evidence: null
