seen: "the disk is mounted one folder too high, where the volume of the image hides it"
step: 1
file: mini-broker.yaml
replace: "mountPath: /var/lib/mini-broker"
with: "mountPath: /var/lib"
caughtBy: IdentityCheck.disk
message: "the image has a volume of its own there"
breaks: "Identity. A pod that replaces another keeps its name, its node id and its disk."
evidence: null
