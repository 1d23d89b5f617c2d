{{- include "paxledger.validate" . -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: paxledger}
spec:
  # Not maxUnavailable: Kubernetes would not count a zone whose StatefulSet has no pod, and would allow a second eviction.
  minAvailable: {{ sub (len .Values.zones) 1 }}
  selector: {matchLabels: {app: paxledger}}
---
# For clients. It leads to the nodes that are ready.
apiVersion: v1
kind: Service
metadata: {name: paxledger}
spec:
  selector: {app: paxledger}
  ports: [{name: https, port: 7101}]
