# A cluster over three zones: a StatefulSet for each, as each is a data centre of its own. Made for zones a, b and c; names of nodes, peers and certificates
# are those of `ledgerd init --data-centres zone-a,zone-b,zone-c --peers zone-a=paxledger-zone-a:7201,...`. The secrets hold, for each zone, ledgerd.json,
# genesis.json, and the certificates and door key that it names; ledgerd.json has "listen": "0.0.0.0:7101" under https and "0.0.0.0:7201" under peers.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: paxledger}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: paxledger}}
---
# What clients use.
apiVersion: v1
kind: Service
metadata: {name: paxledger}
spec:
  selector: {app: paxledger}
  ports: [{name: https, port: 7101}]
---
# What the other zones and the tools use; it must lead to a node that is not ready, too.
apiVersion: v1
kind: Service
metadata: {name: paxledger-zone-a}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: paxledger, zone: a}
  ports: [{name: https, port: 7101}, {name: peers, port: 7201}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: paxledger-zone-a}
spec:
  serviceName: paxledger-zone-a
  replicas: 1
  selector: {matchLabels: {app: paxledger, zone: a}}
  template:
    metadata: {labels: {app: paxledger, zone: a}}
    spec:
      terminationGracePeriodSeconds: 30
      securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a]}]}]
      initContainers:
        # The host makes the folder for root.
        - name: memory
          image: paxledger:0.9.0
          command: [install, -d, -o, "999", -m, "0700", /run/paxledger]
          securityContext: {runAsUser: 0, runAsNonRoot: false}
          volumeMounts: [{name: memory, mountPath: /run/paxledger}]
      containers:
        - name: ledgerd
          image: paxledger:0.9.0
          ports: [{name: https, containerPort: 7101}, {name: peers, containerPort: 7201}]
          startupProbe: {httpGet: {path: /livez, port: https, scheme: HTTPS}, periodSeconds: 5, failureThreshold: 720}
          livenessProbe: {httpGet: {path: /livez, port: https, scheme: HTTPS}, periodSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: https, scheme: HTTPS}, periodSeconds: 2, failureThreshold: 2}
          resources: {requests: {cpu: "2", memory: 8Gi}, limits: {memory: 8Gi}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/paxledger}
            - {name: master-key, mountPath: /var/lib/paxledger-keys}
            - {name: configuration, mountPath: /etc/paxledger, readOnly: true}
            - {name: memory, mountPath: /run/paxledger}
      volumes:
        - {name: configuration, secret: {secretName: paxledger-zone-a}}
        # What the machine remembers of the disk: on the host's tmpfs, so that a pod that starts again votes at once.
        - {name: memory, hostPath: {path: /run/paxledger, type: DirectoryOrCreate}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 100Gi}}
    # For master_key_file: a volume of which no snapshot is taken.
    - metadata: {name: master-key}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
---
# What the other zones and the tools use; it must lead to a node that is not ready, too.
apiVersion: v1
kind: Service
metadata: {name: paxledger-zone-b}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: paxledger, zone: b}
  ports: [{name: https, port: 7101}, {name: peers, port: 7201}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: paxledger-zone-b}
spec:
  serviceName: paxledger-zone-b
  replicas: 1
  selector: {matchLabels: {app: paxledger, zone: b}}
  template:
    metadata: {labels: {app: paxledger, zone: b}}
    spec:
      terminationGracePeriodSeconds: 30
      securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-b]}]}]
      initContainers:
        # The host makes the folder for root.
        - name: memory
          image: paxledger:0.9.0
          command: [install, -d, -o, "999", -m, "0700", /run/paxledger]
          securityContext: {runAsUser: 0, runAsNonRoot: false}
          volumeMounts: [{name: memory, mountPath: /run/paxledger}]
      containers:
        - name: ledgerd
          image: paxledger:0.9.0
          ports: [{name: https, containerPort: 7101}, {name: peers, containerPort: 7201}]
          startupProbe: {httpGet: {path: /livez, port: https, scheme: HTTPS}, periodSeconds: 5, failureThreshold: 720}
          livenessProbe: {httpGet: {path: /livez, port: https, scheme: HTTPS}, periodSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: https, scheme: HTTPS}, periodSeconds: 2, failureThreshold: 2}
          resources: {requests: {cpu: "2", memory: 8Gi}, limits: {memory: 8Gi}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/paxledger}
            - {name: master-key, mountPath: /var/lib/paxledger-keys}
            - {name: configuration, mountPath: /etc/paxledger, readOnly: true}
            - {name: memory, mountPath: /run/paxledger}
      volumes:
        - {name: configuration, secret: {secretName: paxledger-zone-b}}
        # What the machine remembers of the disk: on the host's tmpfs, so that a pod that starts again votes at once.
        - {name: memory, hostPath: {path: /run/paxledger, type: DirectoryOrCreate}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 100Gi}}
    # For master_key_file: a volume of which no snapshot is taken.
    - metadata: {name: master-key}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
---
# What the other zones and the tools use; it must lead to a node that is not ready, too.
apiVersion: v1
kind: Service
metadata: {name: paxledger-zone-c}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: paxledger, zone: c}
  ports: [{name: https, port: 7101}, {name: peers, port: 7201}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: paxledger-zone-c}
spec:
  serviceName: paxledger-zone-c
  replicas: 1
  selector: {matchLabels: {app: paxledger, zone: c}}
  template:
    metadata: {labels: {app: paxledger, zone: c}}
    spec:
      terminationGracePeriodSeconds: 30
      securityContext: {runAsNonRoot: true, runAsUser: 999, fsGroup: 999}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-c]}]}]
      initContainers:
        # The host makes the folder for root.
        - name: memory
          image: paxledger:0.9.0
          command: [install, -d, -o, "999", -m, "0700", /run/paxledger]
          securityContext: {runAsUser: 0, runAsNonRoot: false}
          volumeMounts: [{name: memory, mountPath: /run/paxledger}]
      containers:
        - name: ledgerd
          image: paxledger:0.9.0
          ports: [{name: https, containerPort: 7101}, {name: peers, containerPort: 7201}]
          startupProbe: {httpGet: {path: /livez, port: https, scheme: HTTPS}, periodSeconds: 5, failureThreshold: 720}
          livenessProbe: {httpGet: {path: /livez, port: https, scheme: HTTPS}, periodSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: https, scheme: HTTPS}, periodSeconds: 2, failureThreshold: 2}
          resources: {requests: {cpu: "2", memory: 8Gi}, limits: {memory: 8Gi}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/paxledger}
            - {name: master-key, mountPath: /var/lib/paxledger-keys}
            - {name: configuration, mountPath: /etc/paxledger, readOnly: true}
            - {name: memory, mountPath: /run/paxledger}
      volumes:
        - {name: configuration, secret: {secretName: paxledger-zone-c}}
        # What the machine remembers of the disk: on the host's tmpfs, so that a pod that starts again votes at once.
        - {name: memory, hostPath: {path: /run/paxledger, type: DirectoryOrCreate}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 100Gi}}
    # For master_key_file: a volume of which no snapshot is taken.
    - metadata: {name: master-key}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
