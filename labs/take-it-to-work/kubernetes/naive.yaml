# For comparison only: the same image, deployed like a service without state. Do not run it together with counts.yaml.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: counts
spec:
  replicas: 3
  selector:
    matchLabels: {app: counts}
  template:
    metadata:
      labels: {app: counts}
    spec:
      containers:
        - name: counts
          image: shipping:1
          envFrom:
            - secretRef: {name: kafka}
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: LEAVE_GROUP, value: "false"}    # what a plain close() does
            - {name: KAFKA_STATE_DIR, value: /tmp/streams}
            - {name: KAFKA_APPLICATION_SERVER, value: "$(POD_IP):8080"}
            - {name: HTTP_INTERFACE, value: 0.0.0.0}
            - {name: JDK_JAVA_OPTIONS, value: -Xmx256m}
          resources:
            requests: {cpu: 250m, memory: 768Mi}
            limits: {memory: 768Mi}
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5}
