# Four machines, each a Docker container. With --name workbook, they are workbook-control-plane, workbook-worker,
# workbook-worker2 and workbook-worker3.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
  - role: control-plane
    # Early releases of 1.35 never replace a broken pod of a parallel StatefulSet in an update (kubernetes/kubernetes#137409).
    image: kindest/node:v1.34.3
    # the chart's node ports, only for programs on this computer
    extraPortMappings:
      - {containerPort: 31090, hostPort: 31090, listenAddress: 127.0.0.1}
      - {containerPort: 31091, hostPort: 31091, listenAddress: 127.0.0.1}
      - {containerPort: 31092, hostPort: 31092, listenAddress: 127.0.0.1}
  - role: worker
    image: kindest/node:v1.34.3
    labels: {topology.kubernetes.io/zone: a}
  - role: worker
    image: kindest/node:v1.34.3
    labels: {topology.kubernetes.io/zone: b}
  - role: worker
    image: kindest/node:v1.34.3
    labels: {topology.kubernetes.io/zone: c}
