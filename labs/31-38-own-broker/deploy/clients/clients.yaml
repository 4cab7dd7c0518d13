# An idle pod in which you run the clients: kubectl exec clients -- client
apiVersion: v1
kind: Pod
metadata: {name: clients}
spec:
  automountServiceAccountToken: false
  securityContext: {runAsNonRoot: true}
  terminationGracePeriodSeconds: 1
  # on the control plane's machine if possible, because you'll break the others
  tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          preference:
            matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {app: my-broker}}
  containers:
    - name: clients
      image: my-clients:1
      imagePullPolicy: Never
      command: [sleep, 365d]
      resources: {requests: {cpu: 250m}, limits: {memory: 1Gi}}
