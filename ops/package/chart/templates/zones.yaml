{{- $stopped := "" }}
{{- range $key, $node := .Values.zones }}
{{- if eq ($node.state | default "") "stopped" }}{{ $stopped = $key }}{{ end }}
{{- end }}
{{- range $key, $node := .Values.zones }}
{{- $name := printf "paxledger-zone-%s" $key }}
{{- $state := $node.state | default "running" }}
{{- $count := $node.nodes | default 1 | int }}
{{- $data := eq $count 1 | ternary "/var/lib/paxledger" "/var/lib/paxledger-nodes" }}
{{- $restore := $.Values.restore }}
{{- $rejoin := $.Values.rejoin }}
{{- $idle := or $restore.from (eq $state "maintenance") }}
{{- $keepsData := and (eq $rejoin.zone $key) $rejoin.keepData }}
{{- /* The hold changes in the same write as the pod template, so the order in which zones are applied does not matter. */}}
{{- $hold := "" }}
{{- if $restore.from }}{{ $hold = "restore.from is set" }}
{{- else if and $rejoin.zone (ne $rejoin.zone $key) }}{{ $hold = "rejoin.zone is set" }}
{{- else if $stopped }}{{ $hold = printf "zone %s is stopped" $stopped }}
{{- else if $node.hold }}{{ $hold = printf "zones.%s.hold is set" $key }}
{{- end }}
---
# For the other nodes. A node needs them to become ready, so this name must resolve before it is ready.
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: paxledger, zone: {{ quote $key }}}
  ports:
    {{- range until $count }}
    - {name: https{{ include "paxledger.suffix" . }}, port: {{ add 7101 . }}}
    - {name: peers{{ include "paxledger.suffix" . }}, port: {{ add 7201 . }}}
    {{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {app: paxledger, zone: {{ quote $key }}}
  annotations: {paxledger/hold: {{ quote $hold }}}
spec:
  serviceName: {{ $name }}
  replicas: {{ eq $state "stopped" | ternary 0 1 }}
  # paxledger-rollout replaces the pod. With RollingUpdate, all zones would stop at the same time.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  minReadySeconds: {{ $.Values.rollout.minReadySeconds }}
  selector: {matchLabels: {app: paxledger, zone: {{ quote $key }}}}
  template:
    metadata:
      labels: {app: paxledger, zone: {{ quote $key }}{{ if $idle }}, paxledger/idle: "true"{{ end }}}
      {{- with $.Values.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "paxledger.pod" $ | nindent 6 }}
      {{- with $.Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [{{ quote $node.zone }}]}]}]
        {{- if $node.dataCentreOf }}
        # The scheduler applies this in both directions, so the data centre's first pod needs no change.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: paxledger}}, topologyKey: kubernetes.io/hostname}]
        {{- end }}
      {{- if or $.Values.hostMemory $restore.from }}
      initContainers:
      {{- end }}
        {{- if $.Values.hostMemory }}
        # The host creates the folder for root.
        - name: memory
          {{- include "paxledger.image" $ | nindent 10 }}
          command: [install, -d, -o, "999", -m, "0700", /run/paxledger]
          securityContext: {runAsUser: 0, runAsNonRoot: false, allowPrivilegeEscalation: false}
          volumeMounts: [{name: memory, mountPath: /run/paxledger}]
        {{- end }}
        {{- if $restore.from }}
        {{- range until $count }}
        {{- $suffix := include "paxledger.suffix" . }}
        - name: restore{{ $suffix }}
          {{- include "paxledger.container" $ | nindent 10 }}
          command: [python3, /opt/paxledger/recover.py]
          args: [--config, /etc/paxledger/ledgerd.json, restore, --from, {{ quote $restore.from }}, --identity, /etc/paxledger-restore/backup.key]
          {{- with $restore.envSecret | default $.Values.envSecret }}
          envFrom: [{secretRef: {name: {{ quote . }}}}]
          {{- end }}
          resources: {{ toJson $.Values.resources }}
          volumeMounts:
            - {name: data, mountPath: {{ $data }}}
            - {name: configuration{{ $suffix }}, mountPath: /etc/paxledger, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: scripts, mountPath: /opt/paxledger, readOnly: true}
            - {name: restore, mountPath: /etc/paxledger-restore, readOnly: true}
            {{- if $restore.volume }}
            - {name: backup, mountPath: /mnt/backup, readOnly: true}
            {{- end }}
        {{- end }}
        {{- end }}
      containers:
        {{- range $index := until $count }}
        {{- $suffix := include "paxledger.suffix" $index }}
        - name: ledgerd{{ $suffix }}
          {{- include "paxledger.container" $ | nindent 10 }}
          {{- if $idle }}
          command: [sh, -c, 'sleep infinity & trap "kill $!; exit 0" TERM; wait']
          {{- else }}
          {{- $arguments := list (eq $rejoin.zone $key | ternary "rejoin" "run") "--config" "/etc/paxledger/ledgerd.json" }}
          {{- if $keepsData }}
          command: [python3, /opt/paxledger/recover.py]
          {{- $arguments = list "--config" "/etc/paxledger/ledgerd.json" "rejoin-keep-data" (printf "--id=%v" $rejoin.id) }}
          {{- end }}
          args: {{ concat $arguments $.Values.extraArgs | toJson }}
          startupProbe: {httpGet: {path: /livez, port: https{{ $suffix }}, scheme: HTTPS}, periodSeconds: 5, failureThreshold: 720}
          livenessProbe: {httpGet: {path: /livez, port: https{{ $suffix }}, scheme: HTTPS}, periodSeconds: 10, failureThreshold: 6}
          {{- end }}
          {{- with $.Values.envSecret }}
          envFrom: [{secretRef: {name: {{ quote . }}}}]
          {{- end }}
          readinessProbe: {httpGet: {path: /readyz, port: https{{ $suffix }}, scheme: HTTPS}, periodSeconds: 2, failureThreshold: 2}
          ports: [{name: https{{ $suffix }}, containerPort: {{ add 7101 $index }}}, {name: peers{{ $suffix }}, containerPort: {{ add 7201 $index }}}]
          resources: {{ toJson $.Values.resources }}
          volumeMounts:
            - {name: data, mountPath: {{ $data }}}
            - {name: master-key, mountPath: /var/lib/paxledger-keys}
            - {name: configuration{{ $suffix }}, mountPath: /etc/paxledger, readOnly: true}
            - {name: memory, mountPath: /run/paxledger}
            - {name: tmp, mountPath: /tmp}
            {{- if $keepsData }}
            - {name: scripts, mountPath: /opt/paxledger, readOnly: true}
            {{- end }}
            {{- range $node.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
        {{- end }}
      volumes:
        {{- range until $count }}
        - {name: configuration{{ include "paxledger.suffix" . }}, secret: {secretName: {{ $name }}{{ if gt $count 1 }}.{{ add1 . }}{{ end }}, defaultMode: 288}}  # 0440
        {{- end }}
        # The node records its last disk write here, to verify its disk at the next start.
        {{- if $.Values.hostMemory }}
        - {name: memory, hostPath: {path: /run/paxledger, type: DirectoryOrCreate}}
        {{- else }}
        - {name: memory, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        {{- end }}
        - {name: tmp, emptyDir: {}}
        {{- if or $keepsData $restore.from }}
        - {name: scripts, configMap: {name: paxledger-recover}}
        {{- end }}
        {{- if $restore.from }}
        - {name: restore, secret: {secretName: {{ quote $restore.secret }}, defaultMode: 288}}
        {{- with $restore.volume }}
        - {{ merge (dict "name" "backup") . | toJson }}
        {{- end }}
        {{- end }}
        {{- range $node.volumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        {{- include "paxledger.claim" $.Values.storage.data | nindent 8 }}
    # For master_key_file. Never take a snapshot of this volume.
    - metadata: {name: master-key}
      spec:
        {{- include "paxledger.claim" $.Values.storage.masterKey | nindent 8 }}
{{- end }}
