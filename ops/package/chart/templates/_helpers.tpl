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

{{/* The rules that values.schema.json cannot express. */}}
{{- define "paxledger.validate" -}}
{{- $used := dict }}
{{- range $key, $node := .Values.zones }}
  {{- if hasKey $used $node.zone }}
    {{- fail (printf "zones.%s and zones.%s are both in %s. Give each node its own zone." (get $used $node.zone) $key $node.zone) }}
  {{- end }}
  {{- $_ := set $used $node.zone $key }}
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
