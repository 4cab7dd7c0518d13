# How many nodes. With Raft, each is a broker and a voter. Choose once: voters cannot be added or removed later.
replicas: 3

# Where the metadata is. Choose once, because it cannot be moved.
#   raft        in the brokers' own quorum
#   zookeeper   in three servers of Apache ZooKeeper, which the chart starts unless zookeeper.connect names others
coordination: raft

# The chart's servers also follow storage.className, imagePullSecrets, and the values from antiAffinity to priorityClassName.
zookeeper:
  connect: ""                       # an ensemble that exists: host:2181,host:2181/optional-path
  image: zookeeper:3.9
  storageSize: 2Gi
  resources:
    requests: {cpu: 100m}
    limits: {memory: 512Mi}

# With the tag "latest" or none, each "helm upgrade" restarts the nodes, so that they get
# a rebuilt image. If such an image comes from a registry, also set imagePullPolicy to Always.
image: mini-broker:latest
imagePullPolicy: IfNotPresent
imagePullSecrets: []                # - name: my-registry

# One volume for each node. Without a class, Kubernetes uses its default one.
storage:
  size: 10Gi
  className: null
  # Further volumes for each node, which become further log.dirs. Without a size or a class, they have those above.
  more: []                          # - {name: b, size: 100Gi, className: cheap}

# Addresses for clients outside of the cluster, one for each node.
#   None          no access from outside
#   NodePort      node N has the port firstNodePort + N on each machine of the cluster
#   LoadBalancer  node N has a load balancer of its own, with port 9094; "host" must be a name for each
# Without security.secret, whoever reaches these ports can read and write everything.
outside:
  type: None
  firstNodePort: 31090              # must end in 0
  host: $(HOST_IP)                  # Kubernetes replaces $(HOST_IP), $(POD_NAME) and $(KAFKA_NODE_ID): broker-$(KAFKA_NODE_ID).example.com
  annotations: {}                   # of these services

# TLS, logins and ACLs. The secret has the keys tls.crt, tls.key, ca.crt, admin-password and node-password; see ../README.md.
security:
  secret: ""
  certificateSecret: ""             # if the first three keys are in another secret, for example in one of cert-manager
  # The ports for clients in the cluster and for the nodes. With PLAINTEXT, whoever reaches them may do everything.
  inside: SASL_SSL

# Who can reach the pods. Only the nodes reach the port of the quorum, and everybody reaches the port for clients outside.
networkPolicy:
  enabled: null                     # null: only with security.secret
  clients:                          # of port 9092, as in "from" of a NetworkPolicy
    - podSelector: {}               # all pods of this namespace
  metrics:                          # of port 9404
    - namespaceSelector: {}         # all pods of the cluster

# More lines for server.properties, for example log.retention.hours: 24
# With --set, escape the dots and commas: --set 'settings.log\.cleanup\.policy=compact\,delete'
# In a text, \\, \n and the other escapes of a properties file apply. Any other backslash stays.
settings: {}

# The label of a machine that becomes broker.rack, usually topology.kubernetes.io/zone. This adds a ClusterRole that may get nodes.
rackLabel: ""

# Prometheus' JMX exporter at port 9404 of each pod, without a password. Pods get the annotations prometheus.io/scrape and /port.
metrics:
  enabled: false

# Options for the JVM, for example -Xmx2g. Without -Xmx, the heap is half of the memory limit.
# The image chooses the garbage collector and MaxRAMPercentage, so do not set those.
javaOptions: ""

# Memory: if you set only the request or only the limit, the other one is the same. Without both, they are 1Gi.
resources:
  requests:
    cpu: 250m

# "required" refuses to run two nodes on one machine. "preferred" does it if there is no other machine; if that machine then fails,
# two of three voters are missing, and there is no majority until one of them is back.
antiAffinity: preferred
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}

# true leaves out the user and group 10001, for a platform that assigns its own, such as OpenShift.
platformChoosesUser: false

# A new pod is not ready for this long, because the others may still get its old address. Otherwise a drain could stop the next
# node too early. Use the time for which your DNS caches a name, often 30 seconds, plus 5 for the brokers' own cache and retry.
readinessDelaySeconds: 35

# An update stops the next node when the previous one has caught up. This adds a pause, in which clients forget its old address.
# Kubernetes ignores it before 1.34, so there the chart adds it to readinessDelaySeconds.
minReadySeconds: 20
terminationGracePeriodSeconds: 60
