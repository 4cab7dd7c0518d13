# Only for a test cluster: sends readings for a million containers, and checks each result. This ends it, and prints the totals:
#   kubectl exec witness -- sh -c "kill 1"
apiVersion: v1
kind: Pod
metadata:
  name: witness
spec:
  restartPolicy: Never
  enableServiceLinks: false
  containers:
    - name: witness
      image: shipping:1
      args: [witness, "1000000"]
      envFrom:
        - secretRef: {name: kafka}
      env:
        - {name: JDK_JAVA_OPTIONS, value: -Xmx256m}
      resources:
        requests: {cpu: 100m}
        limits: {memory: 512Mi}
      securityContext:
        runAsNonRoot: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
        seccompProfile: {type: RuntimeDefault}
