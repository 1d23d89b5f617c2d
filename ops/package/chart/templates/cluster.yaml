{{- include "paxledger.validate" . -}}
{{- $most := 1 }}
{{- range .Values.zones }}{{ $most = max $most (.nodes | default 1) }}{{ end -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: paxledger}
spec:
  # One pod may go, with all of its nodes. A budget for each zone would let two data centres go at the same time.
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
  ports:
    - {name: https, port: 7101}
    {{- range untilStep 1 (int $most) 1 }}
    - {name: https-{{ add1 . }}, port: {{ add 7101 . }}, targetPort: https-{{ add1 . }}}
    {{- end }}
