# Creates the topics, with six partitions and the brokers' default number of replicas. First say where Kafka is:
#   kubectl create secret generic kafka --from-literal=KAFKA_BOOTSTRAP_SERVERS=mini-broker:9092
apiVersion: batch/v1
kind: Job
metadata:
  name: topics
spec:
  template:
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      containers:
        - name: topics
          image: shipping:1
          args: [topics, "6"]
          envFrom:
            - secretRef: {name: kafka}
          resources:
            requests: {cpu: 100m}
            limits: {memory: 256Mi}
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
