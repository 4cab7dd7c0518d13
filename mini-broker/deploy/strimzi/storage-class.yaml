# The volumes of brokers and controllers. The provisioner and its parameters are those of AWS: put in your provider's.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: kafka
provisioner: ebs.csi.aws.com
parameters:
  type: gp3
  encrypted: "true"
  csi.storage.k8s.io/fstype: xfs
# tag::choices[]
volumeBindingMode: WaitForFirstConsumer   # create the volume in the zone that the pod was given
allowVolumeExpansion: true                # a larger size in the pool enlarges the volumes
reclaimPolicy: Retain                     # deleting a claim by mistake deletes no records
# end::choices[]
