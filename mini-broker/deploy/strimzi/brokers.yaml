# Six brokers, two in each zone.
# tag::pool[]
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: brokers
  labels: {strimzi.io/cluster: fleet}
spec:
  roles: [broker]
  replicas: 6
  # tag::memory[]
  resources:
    requests: {cpu: "2", memory: 12Gi}
    limits: {memory: 12Gi}
  jvmOptions: {-Xms: 4g, -Xmx: 4g}
  # end::memory[]
  storage:
    type: jbod                            # a list of volumes, so that you can add one
    volumes:
      - {id: 0, type: persistent-claim, class: kafka, size: 1500Gi, deleteClaim: false}
  # end::pool[]
  # tag::placement[]
  template:
    pod:
      terminationGracePeriodSeconds: 300
      topologySpreadConstraints:          # the same number in each of three zones
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          minDomains: 3
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {strimzi.io/cluster: fleet, strimzi.io/pool-name: brokers}
      affinity:
        podAntiAffinity:                  # no two brokers on the same machine
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {strimzi.io/cluster: fleet, strimzi.io/pool-name: brokers}
  # end::placement[]
