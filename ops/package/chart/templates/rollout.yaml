{{- $sets := list }}
{{- $pods := list }}
{{- range $key, $_ := .Values.zones }}
{{- $sets = append $sets (printf "paxledger-zone-%s" $key) }}
{{- $pods = append $pods (printf "paxledger-zone-%s-0" $key) }}
{{- end -}}
apiVersion: v1
kind: ServiceAccount
metadata: {name: paxledger-rollout}
---
# It cannot read Secrets or delete pods. The PodDisruptionBudget limits its evictions.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: paxledger-rollout}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ toJson $sets }}}
  - {apiGroups: [""], resources: [pods], verbs: [get], resourceNames: {{ toJson $pods }}}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create], resourceNames: {{ toJson $pods }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: paxledger-rollout}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: paxledger-rollout}
subjects: [{kind: ServiceAccount, name: paxledger-rollout}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: paxledger-rollout}
data:
  rollout.py: |
    {{- .Files.Get "scripts/rollout.py" | trim | nindent 4 }}
---
# Replaces outdated pods, one zone at a time. Payments do not depend on it.
apiVersion: apps/v1
kind: Deployment
metadata: {name: paxledger-rollout}
spec:
  replicas: 1
  selector: {matchLabels: {app: paxledger-rollout}}
  template:
    metadata:
      labels: {app: paxledger-rollout}
      annotations: {paxledger/script: {{ .Files.Get "scripts/rollout.py" | sha256sum | trunc 16 | quote }}}
    spec:
      {{- include "paxledger.pod" . | nindent 6 }}
      serviceAccountName: paxledger-rollout
      containers:
        - name: rollout
          {{- include "paxledger.container" . | nindent 10 }}
          command: [python3, /opt/paxledger/rollout.py, --account, /var/run/secrets/kubernetes.io/serviceaccount]
          args: {{ toJson $sets }}
          resources: {{ toJson .Values.rollout.resources }}
          volumeMounts: [{name: scripts, mountPath: /opt/paxledger, readOnly: true}]
      volumes: [{name: scripts, configMap: {name: paxledger-rollout}}]
