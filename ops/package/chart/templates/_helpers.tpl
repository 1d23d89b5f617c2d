{{- define "paxledger.image" -}}
image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}

{{/* The start of every container that meets the Pod Security level "restricted". */}}
{{- define "paxledger.container" -}}
{{ include "paxledger.image" . }}
securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end }}

{{- define "paxledger.pod" -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 999
  fsGroup: 999
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "paxledger.claim" -}}
accessModes: [ReadWriteOnce]
resources: {requests: {storage: {{ .size }}}}
{{- with .className }}
storageClassName: {{ quote . }}
{{- end }}
{{- end }}

{{/* Tells the containers, ports and volumes of a pod's nodes apart. The argument is the node's index, from 0. */}}
{{- define "paxledger.suffix" -}}
{{- if . }}-{{ add1 . }}{{ end }}
{{- end }}

{{/* The rules that values.schema.json cannot express. */}}
{{- define "paxledger.validate" -}}
{{- $used := dict }}
{{- $nodes := 0 }}
{{- range $key, $node := .Values.zones }}
  {{- $nodes = add $nodes ($node.nodes | default 1) }}
  {{- $first := $node.dataCentreOf | default $key }}
  {{- if or (not (hasKey $.Values.zones $first)) (get $.Values.zones $first).dataCentreOf }}
    {{- fail (printf "zones.%s.dataCentreOf is %s. Use the key of an entry that has no dataCentreOf." $key $first) }}
  {{- end }}
  {{- if ne (get $.Values.zones $first).zone $node.zone }}
    {{- fail (printf "zones.%s is in %s, but its data centre is in %s." $key $node.zone (get $.Values.zones $first).zone) }}
  {{- end }}
  {{- if ne (get $used $node.zone | default $first) $first }}
    {{- fail (printf "zones.%s and zones.%s are both in %s. Give each data centre its own zone, or set dataCentreOf." (get $used $node.zone) $first $node.zone) }}
  {{- end }}
  {{- $_ := set $used $node.zone $first }}
{{- end }}
{{- if or (lt (len $used) 3) (gt (len $used) 7) }}
  {{- fail (printf "zones has %d data centres. Use 3 to 7." (len $used)) }}
{{- end }}
{{- if gt $nodes 128 }}
  {{- fail (printf "zones has %d nodes. A cluster can have at most 128." $nodes) }}
{{- end }}
{{- $rejoin := .Values.rejoin }}
{{- if and $rejoin.zone (not (hasKey .Values.zones $rejoin.zone)) }}
  {{- fail (printf "rejoin.zone is %s. Use one of: %s." $rejoin.zone (keys .Values.zones | sortAlpha | join ", ")) }}
{{- end }}
{{- if and $rejoin.keepData (not (and $rejoin.zone $rejoin.id)) }}
  {{- fail "rejoin.keepData needs rejoin.zone and rejoin.id. Set rejoin.id to a name that you have not used before." }}
{{- end }}
{{- if and $rejoin.id (not $rejoin.keepData) }}
  {{- fail "rejoin.id is only used with rejoin.keepData. Set both or neither." }}
{{- end }}
{{- if and $rejoin.zone .Values.restore.from }}
  {{- fail "rejoin.zone and restore.from are both set. Use rejoin for one lost disk, and restore for a new cluster." }}
{{- end }}
{{- end }}
