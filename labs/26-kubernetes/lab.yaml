lab: "26"
name: kubernetes
title: Kubernetes
packageName: kubernetes
minutes: 110
learn: run three brokers on Kubernetes, so that each keeps its name, its disk and its clients, and nobody notices a restart
moment: All three brokers are restarted, one after the other, as your manifest says. A Kafka client keeps writing and notices nothing.

steps:
  - number: 1
    title: Give each broker a name and a disk
    kind: core
    minutes: 40
    file: mini-broker.yaml
    hints:
      - level: question
        text: |
          A pod is deleted, and a new one takes its place. What must the new pod share with the old one so that the other brokers
          recognize it and the records on its disk still belong to it?
      - level: idea
        text: |
          You need to edit four places. Two lines name the service and let all pods start together. KAFKA_NODE_ID comes from one
          of the pod's labels, just as POD_NAME comes from its name. volumeClaimTemplates describes a disk, and volumeMounts says
          where the container sees it; both use the same name.
      - level: code
        text: |
          volumeMounts:
            - name: data
              mountPath: /var/lib/mini-broker

          and, two levels further out, beside serviceName:

          volumeClaimTemplates:
            - metadata:
                name: data

          Below that, spec has accessModes and resources, as in the example on the page.

  - number: 2
    title: Tell clients where to connect
    kind: core
    minutes: 15
    file: mini-broker.yaml
    hints:
      - level: question
        text: |
          A client can ask any broker for the addresses of all three. Which address leads to mini-broker-2 and no other broker?
      - level: idea
        text: |
          A pod's DNS name is POD.SERVICE. All pods share one template, so the name of the pod must come from a variable.
      - level: code
        text: |
          - name: KAFKA_ADVERTISED_LISTENERS
            value: PLAINTEXT://$(POD_NAME).SERVICE:PORT

  - number: 3
    title: Restart only what is broken
    kind: core
    minutes: 25
    file: mini-broker.yaml
    hints:
      - level: question
        text: |
          A broker is waiting for the others. Should Kubernetes kill it? Should Kubernetes go ahead and restart the next one?
          Which port answers each question?
      - level: idea
        text: |
          The liveness probe uses port 9093, and the readiness probe port 9092. The budget limits how many brokers may be down.
      - level: code
        text: |
          livenessProbe:
            exec:
              command: [java, "@probe", "9093"]
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6

          The readiness probe looks the same, with another port. The last line of the file is maxUnavailable, with a number.

breaks:
  main: kubernetes.ItBreaks
  mistake: liveness-asks-for-clients
