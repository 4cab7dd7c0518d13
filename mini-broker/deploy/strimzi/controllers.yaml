# Three controllers, one in each zone. They keep the metadata, and no records.
# tag::pool[]
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: controllers
  labels: {strimzi.io/cluster: fleet}
spec:
  roles: [controller]
  replicas: 3
  resources:
    requests: {cpu: "1", memory: 5Gi}
    limits: {memory: 5Gi}
  jvmOptions: {-Xms: 2g, -Xmx: 2g}
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, class: kafka, size: 20Gi, deleteClaim: false}
  # end::pool[]
  template:
    pod:
      topologySpreadConstraints:          # the same number in each of three zones
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          minDomains: 3
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {strimzi.io/cluster: fleet, strimzi.io/pool-name: controllers}
