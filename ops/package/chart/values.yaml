# docs/operating/kubernetes.md explains these values. The names of all objects are fixed, so use one namespace for each cluster.

image:
  repository: paxledger
  tag: ""  # default: the version of the chart
  pullPolicy: IfNotPresent
  pullSecrets: []  # names of Secrets

# One pod for each entry. The key "a" gives the StatefulSet, the Service and the Secret the name paxledger-zone-a.
#   zone          the label topology.kubernetes.io/zone of the machines that may run the pod
#   nodes         how many nodes the pod runs, as in `ledgerd setup create --nodes-per-host`. Default: 1. You cannot change it later.
#                 With several, their Secrets are paxledger-zone-a.1, paxledger-zone-a.2, and so on.
#   dataCentreOf  for a further pod in a data centre: the key of that data centre's first pod
#   state         running; maintenance (the pod mounts its volumes, but runs no node); or stopped (no pod)
#   hold          true: the pod is not replaced automatically when its StatefulSet changes
#   volumes       more volumes for the pod, for example for a key mirror
#   volumeMounts  where to mount them
zones:
  a: {zone: zone-a, state: running, hold: false}
  b: {zone: zone-b, state: running, hold: false}
  c: {zone: zone-c, state: running, hold: false}

# Kubernetes does not let you change these after the installation. An empty className selects the default StorageClass.
storage:
  data: {size: 100Gi, className: ""}
  masterKey: {size: 1Gi, className: ""}  # never take a snapshot of this volume

# For each node.
resources:
  requests: {cpu: "2", memory: 8Gi}
  limits: {memory: 8Gi}

# true: mount the host's /run/paxledger, so that a new pod on the same machine can vote while another zone is down.
# The namespace then needs the Pod Security level "privileged".
hostMemory: false

extraArgs: []  # for `ledgerd run` and `ledgerd rejoin`, for example --default-settings
envSecret: ""  # a Secret with environment variables for the nodes, such as the AWS_ACCESS_KEY_ID of an archive
serviceAccountName: ""
priorityClassName: ""
podAnnotations: {}
nodeSelector: {}
tolerations: []

# The Deployment paxledger-rollout replaces outdated pods, one zone at a time.
rollout:
  minReadySeconds: 10  # how long all other pods must have been ready before the next one is replaced
  resources:
    requests: {cpu: 10m, memory: 64Mi}
    limits: {memory: 64Mi}

# Starts the nodes of one pod with `ledgerd rejoin`. The pods of the other zones are not replaced until you remove this value.
rejoin:
  zone: ""  # a key of `zones`
  keepData: false
  id: ""  # required with keepData: a name for this recovery. --keep-data runs once for each name.

# Loads a backup into the empty volumes of a new cluster. No node runs until you remove this value.
restore:
  from: ""  # the URL of the backup
  secret: paxledger-restore  # has the file backup.key, and is mounted at /etc/paxledger-restore
  envSecret: ""  # a Secret with environment variables, such as AWS_ACCESS_KEY_ID
  volume: {}  # for a backup in a folder: a volume source, mounted read-only at /mnt/backup
