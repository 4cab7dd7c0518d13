seen: "a fixed node id in the template of all pods"
step: 1
file: mini-broker.yaml
replace: |-
  valueFrom:
                  fieldRef:
                    fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
with: 'value: "0"'
caughtBy: IdentityCheck.id
message: "All pods are made from one template"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
